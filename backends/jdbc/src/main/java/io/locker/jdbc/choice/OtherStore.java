package io.locker.jdbc.choice;

import io.locker.api.BackendUnavailableException;
import io.locker.internal.sql.SqlProduct;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The cause of a refusal to open one kind of store, if {@link StoreSurvey} has chosen the other. A caller whose user
 * has named no kind follows the choice. A store surveys the database on its own connections, so choosing needs no
 * further login, and runs no statement in a transaction of the application.
 */
public final class OtherStore extends Exception {
    private static final long serialVersionUID = 1;

    private final SqlProduct product;

    OtherStore(SqlProduct product) {
        super("The database calls for the other kind of store.", null, false, false);
        this.product = product;
    }

    /** Opens the likely kind of store, or else the other kind if the database calls for it. */
    public static <T> T follow(Supplier<T> likely, Function<SqlProduct, T> other) {
        try {
            return likely.get();
        } catch (BackendUnavailableException e) {
            return other.apply(productOrRethrow(e));
        }
    }

    /** Returns the product of a database that calls for the other kind of store, and throws any other failure again. */
    public static SqlProduct productOrRethrow(BackendUnavailableException failure) {
        if (failure.getCause() instanceof OtherStore choice) {
            return choice.product;
        }
        throw failure;
    }
}

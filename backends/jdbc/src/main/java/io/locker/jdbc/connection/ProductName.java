package io.locker.jdbc.connection;

import io.locker.api.BackendUnavailableException;
import io.locker.api.NotPermittedException;
import io.locker.internal.sql.SqlProduct;
import io.locker.internal.sql.SqlProduct.Lookalike;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;
import javax.sql.DataSource;

/** Identifies the database of a data source, so that an integration can choose its backend. */
public final class ProductName {
    private ProductName() {}

    /**
     * Borrows a connection on this thread, and returns the product that its driver names.
     *
     * @throws BackendUnavailableException if there is no connection; neither message nor cause shows a URL's secrets
     * @throws NotPermittedException if the database refuses the login
     */
    public static SqlProduct of(DataSource source) {
        try (Connection connection = source.getConnection()) {
            return SqlProduct.of(connection);
        } catch (SQLException e) {
            throw SqlErrors.OF_DATA_SOURCE.notConnected(e);
        }
    }

    /** Returns the product that imitates PostgreSQL or MySQL, if the server is one. */
    public static Optional<Lookalike> lookalike(Connection connection, SqlProduct product) throws SQLException {
        return switch (product) {
            // CockroachDB names itself only in this function.
            case POSTGRESQL -> Lookalike.of(Connections.queryText(connection, "select version()"));
            case MYSQL -> Lookalike.of(connection.getMetaData().getDatabaseProductVersion());
            default -> Optional.empty();
        };
    }
}

package io.locker.jdbc.postgresql;

import io.locker.api.BackendUnavailableException;
import io.locker.internal.credentials.PasswordSource;
import io.locker.jdbc.choice.SqlStoreProvider;
import io.locker.jdbc.choice.SqlTarget;
import io.locker.jdbc.choice.StoreKind;
import io.locker.jdbc.choice.StoreName;
import io.locker.jdbc.connection.ConnectionPool;
import io.locker.jdbc.connection.SchemaRepair.Policy;
import io.locker.jdbc.product.LiveLockQueries;
import io.locker.spi.Backend;
import io.locker.spi.Checkup;
import io.locker.spi.StoreBackend;
import java.util.Set;

/**
 * The provider of {@code postgresql:} backends, which keep locks in a PostgreSQL database.
 *
 * <p>{@code postgresql://user:password@host1:5432,host2/database?schema=locker} names the servers and the database;
 * Locker uses the primary. Locker's own parameters are {@code schema} (by default {@code locker}), {@code lookAgain},
 * {@code listen}, {@code store} and {@code connections}; all others are passed to the driver, pgjdbc. A program that
 * has a {@link javax.sql.DataSource} uses {@link PostgresOptions} instead.
 */
@org.jetbrains.annotations.ApiStatus.Internal
public final class PostgresBackendProvider implements SqlStoreProvider {
    private static final Set<String> SCHEMES = Set.of("postgresql", "postgres");

    /** Creates the provider. Called by {@link java.util.ServiceLoader}. */
    public PostgresBackendProvider() {}

    @Override
    public Set<String> schemes() {
        return SCHEMES;
    }

    @Override
    public boolean acceptsPasswordSupplier() {
        return true;
    }

    @Override
    public void examine(OpenRequest request, Checkup checkup) {
        PostgresExaminer.examine(request, checkup);
    }

    @Override
    public Backend open(OpenRequest request) {
        return open(request, Policy.INSTALL);
    }

    @Override
    public Backend openExisting(OpenRequest request) {
        return open(request, Policy.NEVER_INSTALL);
    }

    private static Backend open(OpenRequest request, Policy policy) {
        try {
            PostgresAddress address = PostgresAddress.of(request.uri(), PasswordSource.of(request));
            boolean portable = StoreKind.selectsPortable(request.uri());
            SqlTarget target = PostgresConnector.target(
                    address,
                    request,
                    LiveLockQueries.ofPostgres(address.options().schema(), portable));
            Backend backend = portable
                    ? SqlStoreProvider.of("jdbc").openStore(target, policy)
                    : PostgresBackend.open(sender(target), address.options(), storeName(target), policy);
            PostgresConnector.servers(address, request.requestTimeout()).warnInBackground();
            return backend;
        } catch (NoClassDefFoundError e) {
            if (!String.valueOf(e.getMessage()).startsWith("org/postgresql/")) {
                throw e;
            }
            throw BackendUnavailableException.lasting(
                    "The PostgreSQL driver is not on the class path; add org.postgresql:postgresql. missing="
                            + e.getMessage(),
                    e);
        }
    }

    @Override
    public StoreBackend openStore(SqlTarget target, Policy policy) {
        return PostgresBackend.open(sender(target), options(target), storeName(target), policy);
    }

    @Override
    public void examineStore(SqlTarget target, Checkup checkup) {
        PostgresExaminer.examine(target, options(target), checkup);
    }

    static PostgresRequestSender sender(SqlTarget target) {
        return new PostgresRequestSender(
                new ConnectionPool(target.opener(), new PostgresDialect(), target.connections()),
                new PostgresErrors(target.shown()),
                target.request().requestTimeout());
    }

    static StoreName storeName(SqlTarget target) {
        return new StoreName(
                target.prefix(), target.request().uri().parameters().containsKey(PostgresAddress.SCHEMA));
    }

    private static PostgresOptions options(SqlTarget target) {
        PostgresOptions options = PostgresOptions.defaults().withSchema(target.prefix());
        return target.maxGrantPause().map(options::withMaxGrantPause).orElse(options);
    }
}

package io.locker.jdbc.postgresql;

import io.locker.jdbc.choice.SqlTarget;
import io.locker.jdbc.connection.ConnectionPool;
import io.locker.jdbc.connection.SchemaRepair.Policy;
import io.locker.spi.Checkup;
import io.locker.spi.StoreBackend;

/** Opens the native store for an address of another scheme. Not public API. */
final class PostgresStores {
    private PostgresStores() {}

    /**
     * Opens a backend.
     *
     * @param target the database
     * @param policy what to do about missing tables
     * @return a backend, to be closed by the caller
     */
    static StoreBackend open(SqlTarget target, Policy policy) {
        return PostgresBackend.open(
                pool(target), options(target), target.shown(), target.request().requestTimeout(), policy);
    }

    /**
     * Runs the checks of {@code locker doctor}.
     *
     * @param target the database
     * @param checkup the receiver of the results
     */
    static void examine(SqlTarget target, Checkup checkup) {
        PostgresExaminer.examine(target, options(target), checkup);
    }

    static ConnectionPool pool(SqlTarget target) {
        return new ConnectionPool(target.opener(), new PostgresDialect(target.prefix()), target.connections());
    }

    private static PostgresOptions options(SqlTarget target) {
        return PostgresOptions.defaults().withSchema(target.prefix());
    }
}

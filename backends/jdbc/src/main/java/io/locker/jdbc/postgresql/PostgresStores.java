package io.locker.jdbc.postgresql;

import io.locker.jdbc.choice.SqlTarget;
import io.locker.jdbc.choice.StoreName;
import io.locker.jdbc.connection.ConnectionPool;
import io.locker.jdbc.connection.SchemaRepair.Policy;
import io.locker.spi.Checkup;
import io.locker.spi.StoreBackend;

/** Opens the native store for an address of any scheme. Not public API. */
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
        return open(target, options(target), policy);
    }

    static StoreBackend open(SqlTarget target, PostgresOptions options, Policy policy) {
        return PostgresBackend.open(sender(target), options, storeName(target), policy);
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

    static PostgresRequestSender sender(SqlTarget target) {
        return new PostgresRequestSender(
                new ConnectionPool(target.opener(), new PostgresDialect(target.prefix()), target.connections()),
                new PostgresErrors(target.shown()),
                target.request().requestTimeout());
    }

    static StoreName storeName(SqlTarget target) {
        return new StoreName(
                target.prefix(), target.request().uri().parameters().containsKey(PostgresAddress.SCHEMA));
    }

    private static PostgresOptions options(SqlTarget target) {
        return PostgresOptions.defaults().withSchema(target.prefix());
    }
}

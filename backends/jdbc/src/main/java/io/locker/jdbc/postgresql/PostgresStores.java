package io.locker.jdbc.postgresql;

import io.locker.jdbc.choice.SqlTarget;
import io.locker.jdbc.choice.StoreName;
import io.locker.jdbc.connection.ConnectionPool;
import io.locker.jdbc.connection.SchemaRepair.Policy;
import io.locker.spi.Checkup;
import io.locker.spi.StoreBackend;

/** Opens the native store for an address of any scheme. */
final class PostgresStores {
    private PostgresStores() {}

    /** Opens a backend, which the caller closes. The policy says what to do about missing tables. */
    static StoreBackend open(SqlTarget target, Policy policy) {
        return open(target, options(target), policy);
    }

    static StoreBackend open(SqlTarget target, PostgresOptions options, Policy policy) {
        return PostgresBackend.open(sender(target), options, storeName(target), policy);
    }

    /** Runs the checks of {@code locker doctor}. */
    static void examine(SqlTarget target, Checkup checkup) {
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
        return PostgresOptions.defaults().withSchema(target.prefix());
    }
}

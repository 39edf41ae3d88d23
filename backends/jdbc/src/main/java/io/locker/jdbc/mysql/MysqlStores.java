package io.locker.jdbc.mysql;

import io.locker.jdbc.choice.SqlTarget;
import io.locker.jdbc.connection.ConnectionPool;
import io.locker.jdbc.connection.SchemaRepair.Policy;
import io.locker.spi.Checkup;
import io.locker.spi.StoreBackend;

/** Opens the native store for an address of another scheme. */
final class MysqlStores {
    private MysqlStores() {}

    /** Opens a backend, which the caller closes. The policy says what to do about missing tables. */
    static StoreBackend open(SqlTarget target, Policy policy) {
        return MysqlBackend.open(
                pool(target), options(target), target.shown(), target.request().requestTimeout(), policy);
    }

    /** Runs the checks of {@code locker doctor}. */
    static void examine(SqlTarget target, Checkup checkup) {
        MysqlExaminer.examine(target, checkup);
    }

    static ConnectionPool pool(SqlTarget target) {
        return new ConnectionPool(target.opener(), new MysqlDialect(), target.connections());
    }

    private static MysqlOptions options(SqlTarget target) {
        return MysqlOptions.defaults().withPrefix(target.prefix()).withConnections(target.connections());
    }
}

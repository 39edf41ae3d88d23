package io.locker.jdbc.portable;

import io.locker.jdbc.choice.SqlTarget;
import io.locker.jdbc.connection.ConnectionPool;
import io.locker.jdbc.connection.SchemaRepair.Policy;
import io.locker.jdbc.connection.SqlErrors;
import io.locker.spi.Checkup;
import io.locker.spi.StoreBackend;

/** Opens the portable store for an address of another scheme. */
final class PortableStores {
    private PortableStores() {}

    /** Opens a backend, which the caller closes. The policy says what to do about missing tables. */
    static StoreBackend open(SqlTarget target, Policy policy) {
        String prefix = checkedPrefix(target);
        return SqlStore.open(requests(target), prefix, true, policy, target.request())
                .openBackend(policy, target.request());
    }

    /** Runs the checks of {@code locker doctor}. */
    static void examine(SqlTarget target, Checkup checkup) {
        String prefix = checkedPrefix(target);
        JdbcExaminer.examine(requests(target), prefix, true, target.request(), checkup);
    }

    private static String checkedPrefix(SqlTarget target) {
        return JdbcOptions.defaults().withPrefix(target.prefix()).prefix();
    }

    private static SqlRequests requests(SqlTarget target) {
        return new SqlRequests(
                new ConnectionPool(target.opener(), PortableDialect.INSTANCE, target.connections()),
                new SqlErrors(target.shown(), ""),
                target.connections(),
                target.request());
    }
}

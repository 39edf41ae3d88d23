package io.locker.jdbc.portable;

import io.locker.jdbc.choice.SqlTarget;
import io.locker.jdbc.connection.ConnectionPool;
import io.locker.jdbc.connection.SchemaRepair.Policy;
import io.locker.jdbc.connection.SqlErrors;
import io.locker.spi.Checkup;
import io.locker.spi.StoreBackend;

/** Opens the portable store for an address of another scheme. Not public API. */
final class PortableStores {
    private PortableStores() {}

    /**
     * Opens a backend.
     *
     * @param target the database
     * @param policy what to do about missing tables
     * @return a backend, to be closed by the caller
     */
    static StoreBackend open(SqlTarget target, Policy policy) {
        String prefix = checkedPrefix(target);
        return SqlStore.open(requests(target), prefix, true, policy, target.request())
                .openBackend(policy, target.request());
    }

    /**
     * Runs the checks of {@code locker doctor}.
     *
     * @param target the database
     * @param checkup the receiver of the results
     */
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

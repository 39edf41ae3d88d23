package io.locker.guards.jdbc;

import io.locker.api.Hold;
import io.locker.guards.jdbc.AnnotationGuard.Database;
import io.locker.internal.concurrent.DaemonThreads;
import io.locker.internal.holding.HoldOrigin;
import io.locker.internal.sql.SqlFailure;
import io.locker.internal.sql.SqlProduct;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Removes the rows that the annotations have left in one database. A check starts it when it is due, so it needs no
 * timer that would have to end with the application.
 */
final class DailyCleanUp {
    /** Keeps out of the application's start, and still serves one that restarts every day. */
    static final Duration FIRST_AFTER = Duration.ofMinutes(10);

    private static final Duration INTERVAL = Duration.ofDays(1);
    private static final Duration UNUSED_FOR = Duration.ofDays(30);

    private final Database database;
    private final Logger log;
    private final AtomicLong dueAt;
    private final AtomicBoolean wasDenied = new AtomicBoolean();

    DailyCleanUp(Database database, Logger log, long nowNanos) {
        this.database = database;
        this.log = log;
        dueAt = new AtomicLong(nowNanos + FIRST_AFTER.toNanos());
    }

    /**
     * Starts a clean-up on a thread of its own, if one is due and would fail no checks like the one that has just
     * passed. No I/O unless one is due.
     *
     * @param checked the connection of that check, in its transaction
     * @param holds the holds of that check
     * @return whether it has started one
     */
    boolean startIfDue(String table, Statements checked, List<Hold> holds, long nowNanos) throws SQLException {
        if (!takeTurn(nowNanos) || isPartitioned(holds) || failsOnRaisedFloor(checked)) {
            return false;
        }
        DaemonThreads.start("locker-guard-clean-up", () -> run(table));
        return true;
    }

    /** Each partition counts its tokens from its own start, so the floor would pass even the new tokens of others. */
    private static boolean isPartitioned(List<Hold> holds) {
        return holds.stream().flatMap(hold -> HoldOrigin.of(hold).stream()).anyMatch(HoldOrigin::isPartitioned);
    }

    /** Above {@code READ COMMITTED}, PostgreSQL refuses to lock a floor that has risen since the snapshot. */
    private static boolean failsOnRaisedFloor(Statements checked) throws SQLException {
        String query = "select 1 where current_setting('transaction_isolation') in ('repeatable read', 'serializable')";
        return checked.product() == SqlProduct.POSTGRESQL
                && !checked.query(1, query).isEmpty();
    }

    boolean takeTurn(long nowNanos) {
        long due = dueAt.get();
        return nowNanos - due >= 0 && dueAt.compareAndSet(due, nowNanos + INTERVAL.toNanos());
    }

    void run(String table) {
        try {
            int removed = new CleanUp(database, table, UNUSED_FOR.toSeconds()).run();
            log.log(Level.DEBUG, "Locker has cleaned up the guard's table. table=" + table + " removed=" + removed);
        } catch (SQLException | RuntimeException e) { // a router may throw anything on a thread without a tenant
            String fields = " table=" + table + " why="
                    + e.toString().lines().findFirst().orElse("");
            if (!(e instanceof SQLException refusal) || SqlFailure.of(refusal) != SqlFailure.DENIED) {
                log.log(Level.INFO, "Locker could not clean up the guard's table, and tries again in a day." + fields);
            } else if (wasDenied.compareAndSet(false, true)) {
                log.log(
                        Level.INFO,
                        "Locker may not remove unused rows from the guard's table, which keeps growing; grant delete"
                                + " on it." + fields);
            }
        }
    }
}

package io.locker.jdbc.postgresql;

import io.locker.api.LockException;
import io.locker.jdbc.connection.ConnectionSource.Purpose;
import io.locker.jdbc.product.PostgresSafeguards;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Raises the database's epoch when a restore or a loss of data has taken its revisions below those that this client has
 * seen. All clients then get rising tokens again.
 */
final class PostgresEpoch {
    private static final System.Logger LOG = System.getLogger(PostgresEpoch.class.getName());

    private final PostgresRequestSender calls;
    private final String draw;
    private final String raise;
    private final AtomicLong highest = new AtomicLong();

    PostgresEpoch(PostgresRequestSender calls, String schema) {
        this.calls = calls;
        draw = "select " + schema + ".locker_draw()";
        raise = "update " + schema + ".locker_epoch set base = (? >> 42) + 1 - timeline"
                + " where base + timeline <= (? >> 42) returning base + timeline, " + schema + ".locker_begin(?), "
                + PostgresSafeguards.REPLICATED;
    }

    /** Returns the highest revision seen so far. Every later write must get a higher one. */
    long highest() {
        return highest.get();
    }

    void observe(long revision) {
        highest.accumulateAndGet(revision, Math::max);
    }

    /** Checks the database's next revision, and raises the epoch if that is too low. */
    void verify() {
        long floor = highest();
        if (floor > 0
                && calls.ask(Purpose.SESSION, (sql, lockTimeoutMillis) -> sql.one(row -> row.getLong(1), draw))
                        <= floor) {
            raiseAbove(floor);
        }
    }

    /** Checks the revision of a write that was sent after {@code floor} had been seen. Never fails that write. */
    void verifyWritten(long revision, long floor) {
        if (revision != 0 && revision <= floor) {
            try {
                raiseAbove(floor);
            } catch (LockException e) {
                LOG.log(Level.DEBUG, "Could not raise the epoch; the next write or new session will retry.", e);
            }
        }
    }

    private void raiseAbove(long floor) {
        List<Integer> raised = calls.ask(
                Purpose.SESSION,
                (sql, lockTimeoutMillis) -> sql.all(row -> row.getInt(1), raise, floor, floor, lockTimeoutMillis));
        if (!raised.isEmpty()) {
            LOG.log(
                    Level.WARNING,
                    "The database was restored or lost its data, so Locker raised the epoch to keep fencing tokens"
                            + " increasing. highestRevision=" + floor + " epoch=" + raised.getFirst());
        }
    }
}

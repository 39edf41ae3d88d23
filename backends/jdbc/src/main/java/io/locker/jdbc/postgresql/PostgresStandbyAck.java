package io.locker.jdbc.postgresql;

import io.locker.api.LockName;
import io.locker.jdbc.product.PostgresSafeguards;
import io.locker.spi.LockRecord;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Keeps this client from relying on writes that a promotion would undo, if commits wait for synchronous standbys.
 *
 * <p>A write is invisible until the standbys have it, unless the wait is cancelled ({@code pg_cancel_backend}). It then
 * becomes visible to all, and only its writer is warned. A transaction that returns a revision new to this client
 * therefore also writes something itself, so that its commit waits until the standbys have all earlier writes.
 *
 * <p>Terminating a wait has the same effect as cancelling it.
 */
final class PostgresStandbyAck {
    private static final int MOST_KNOWN = 10_000;

    private final Map<LockName, Long> known = new ConcurrentHashMap<>();

    /**
     * Returns a column expression that writes something if the returned revision differs from the known one. Its
     * parameters are the known revision and the lock timeout in milliseconds.
     */
    static String column(String schema) {
        return "case when revision <> ? and " + PostgresSafeguards.WAITS_FOR_STANDBYS + " then " + schema
                + ".locker_begin(?)::text || " + PostgresSafeguards.EMPTY_WRITE + " end";
    }

    /** The revision of a lock that the standbys are known to have; 0 if none is. */
    long known(LockName name) {
        return known.getOrDefault(name, 0L);
    }

    /** Records the revision that a confirmed transaction has returned. */
    LockRecord confirmed(LockName name, LockRecord record) {
        if (record.revision() == 0) {
            known.remove(name);
        } else {
            if (known.size() >= MOST_KNOWN) {
                known.clear();
            }
            known.put(name, record.revision());
        }
        return record;
    }
}

package io.locker.jdbc.postgresql;

import io.locker.api.LockName;
import io.locker.spi.LockRecord;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Keeps this client from relying on writes that a promotion would undo, if commits wait for synchronous standbys.
 *
 * <p>A write is invisible until the standbys have it, unless the wait is cancelled ({@code pg_cancel_backend}). It then
 * becomes visible to all, and only its writer is warned. A transaction that returns a revision new to this client
 * therefore also writes something itself, so that its commit waits until the standbys have all earlier writes.
 */
final class PostgresStandbyAck {
    /** A column expression that makes sure that the server sends its warning about a cancelled wait. */
    static final String WARNED = "case when current_setting('client_min_messages') = 'error'"
            + " then set_config('client_min_messages', 'warning', true) end";

    /**
     * A column expression for whether the transaction is read-only, as on a standby, even if it had nothing to write.
     */
    static final String READ_ONLY = "current_setting('transaction_read_only') = 'on'";

    private static final int MOST_KNOWN = 10_000;

    private final Map<LockName, Long> known = new ConcurrentHashMap<>();

    /**
     * Returns a column expression that writes something if the returned revision differs from the known one. Its
     * parameters are the known revision and the lock timeout in milliseconds.
     */
    static String column(String schema) {
        return "case when revision <> ? and current_setting('synchronous_standby_names') <> '' and not " + READ_ONLY
                + " then " + schema + ".locker_begin(?)::text"
                + " || pg_logical_emit_message(true, 'locker', ''::text)::text end";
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

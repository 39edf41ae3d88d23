package io.locker.jdbc.file;

import io.locker.api.BackendUnavailableException;
import io.locker.api.LockName;
import io.locker.internal.failure.Backoff;
import io.locker.jdbc.connection.WakeUpPoller;
import io.locker.spi.LockRecord;
import io.locker.spi.StoreSessions.WakeListener;
import io.locker.statemachine.LockDocumentCodec;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;

/**
 * Polls an SQLite database for wake-ups, and runs its maintenance.
 *
 * <p>Between sessions of one client, a wake-up is passed in memory. From another client it arrives as a row in the
 * database, written by the transaction that it announces. SQLite keeps a version number in shared memory that changes
 * with each commit of another connection. Reading it is cheap, and the rows are queried only when it has changed.
 *
 * <p>The polling rate depends on what this client does. One that only holds locks, or is idle, polls ten times a second
 * whatever the others write. One that takes or awaits locks polls more often, and most often while locks change.
 * Heartbeats change no lock.
 */
final class FileWakeUpPoller extends WakeUpPoller {
    private static final long QUIET_NANOS = TimeUnit.MILLISECONDS.toNanos(12);
    private static final long FIRST_CHORES_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final long CHORES_NANOS = TimeUnit.MINUTES.toNanos(1);

    /** How long after a change the poller expects another one at any moment. */
    private static final long EXPECTANT_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

    /** The version of a database that has not been queried yet. */
    private static final long NONE = -1;

    private static final String COUNTER = "select coalesce(max(revision), 0) from locker_lock where name = ''";
    private static final String WOKEN =
            "select name, drawn_at from locker_wake where session = ? and drawn_at > ? order by drawn_at";

    private static final String CLEAN = "delete from locker_wake where session = ? and drawn_at <= ?";

    private final SqliteTransactionRunner connection;
    private final Runnable chores;
    private final Map<String, Cursor> cursors = new ConcurrentHashMap<>();
    private final Queue<WakeUp> own = new ConcurrentLinkedQueue<>();

    /** The last version read from the database. Confined to the thread, like the following fields. */
    private long version = NONE;

    private long counter;
    private long changedAt = System.nanoTime();

    private volatile long choresDueAt;

    /**
     * Creates an idle poller.
     *
     * @param connection a connection for this poller alone
     * @param chores maintenance that the thread runs at its start and periodically; may throw if the database is
     *     unavailable
     * @param lookAgain how often a waiter reads its lock
     */
    FileWakeUpPoller(SqliteTransactionRunner connection, Runnable chores, Duration lookAgain) {
        super("locker-file-watch", Backoff.ofMillis(100, 100), lookAgain);
        this.connection = connection;
        this.chores = chores;
    }

    @Override
    public void listen(String session, WakeListener listener) {
        if (cursors.isEmpty()) {
            choresDueAt = System.nanoTime() + FIRST_CHORES_NANOS;
        }
        cursors.put(session, new Cursor());
        super.listen(session, listener);
    }

    /**
     * Keeps an active client active. An idle client becomes active only if a claim waits in the record, because holders
     * and the sweep also read locks now and then, and expect no wake-up.
     */
    void onRead(LockRecord record) {
        String document = record.document();
        boolean hasWaiter = document != null && LockDocumentCodec.hasWaiter(document);
        if (hasWaiter || !record.inbox().isEmpty() || isActive(System.nanoTime())) {
            markActive();
        }
    }

    @Override
    public void forget(String session) {
        super.forget(session);
        cursors.remove(session);
    }

    /** Stops all delivery, and closes the connection. */
    @Override
    public void close() {
        super.close();
        cursors.clear();
        connection.close();
    }

    /** Returns the sessions that belong to other clients. */
    Set<String> others(Set<String> wake) {
        if (wake.isEmpty() || sessions().containsAll(wake)) {
            return wake.isEmpty() ? wake : Set.of();
        }
        Set<String> others = new HashSet<>(wake);
        others.removeAll(sessions());
        return others;
    }

    /** Wakes those of the given sessions that belong to this client. */
    void wakeOwn(LockName name, Set<String> wake) {
        boolean any = false;
        for (String session : wake) {
            if (sessions().contains(session)) {
                own.add(new WakeUp(session, name));
                any = true;
            }
        }
        if (any) {
            signal();
        }
    }

    /** Whether there are no rows that {@link #clean} would remove. */
    boolean isClean() {
        for (Cursor cursor : cursors.values()) {
            if (cursor.delivered > cursor.cleaned) {
                return false;
            }
        }
        return true;
    }

    /** Removes the rows of wake-ups that were delivered, within a transaction that writes anyway. */
    void clean(SqliteStatementRunner sql) throws SQLException {
        for (Map.Entry<String, Cursor> entry : cursors.entrySet()) {
            Cursor cursor = entry.getValue();
            long delivered = cursor.delivered;
            if (delivered > cursor.cleaned) {
                sql.change(CLEAN, entry.getKey(), delivered);
                cursor.cleaned = delivered;
            }
        }
    }

    private void doChoresIfDue() {
        long now = System.nanoTime();
        if (now - choresDueAt < 0) {
            return;
        }
        choresDueAt = now + CHORES_NANOS;
        try {
            chores.run();
        } catch (BackendUnavailableException e) {
            // The next round retries, and any call that needs the database reports the failure itself.
        }
    }

    /** Maintenance and the wake-ups between this client's sessions do not depend on a successful poll. */
    @Override
    protected void beforeStep() {
        for (WakeUp wakeUp = own.poll(); wakeUp != null; wakeUp = own.poll()) {
            wake(wakeUp.session(), wakeUp.name());
        }
        doChoresIfDue();
    }

    @Override
    protected long pause(long now) {
        if (!isActive(now)) {
            return INACTIVE_PAUSE;
        }
        return now - changedAt < EXPECTANT_NANOS ? SHORTEST_PAUSE : QUIET_NANOS;
    }

    @Override
    protected void poll() {
        long counterBefore = counter;
        for (StoredWakeUp row : connection.query(this::rows)) {
            wake(row.session, row.name);
            row.cursor.delivered = row.drawnAt;
        }
        if (counter != counterBefore) {
            changedAt = System.nanoTime();
        }
    }

    private List<StoredWakeUp> rows(SqliteStatementRunner sql) throws SQLException {
        boolean idle = !isActive(System.nanoTime());
        // Read the version before the rows, so that a commit in between changes it again for the next poll. An idle
        // client with one session skips it: that statement costs as much as the query that it might save.
        long present = idle && cursors.size() == 1 ? NONE : sql.number("pragma data_version");
        boolean changed = present == NONE || present != version;
        List<StoredWakeUp> rows = new ArrayList<>();
        for (Map.Entry<String, Cursor> entry : cursors.entrySet()) {
            Cursor cursor = entry.getValue();
            if (changed || !cursor.queried) {
                rows.addAll(sql.all(
                        row -> new StoredWakeUp(entry.getKey(), cursor, new LockName(row.getString(1)), row.getLong(2)),
                        WOKEN,
                        entry.getKey(),
                        cursor.delivered));
                cursor.queried = true;
            }
        }
        if (changed && !idle) {
            counter = sql.number(COUNTER);
        }
        version = present;
        return rows;
    }

    /** A wake-up that this client gives to a session of its own. */
    private record WakeUp(String session, LockName name) {}

    /** A wake-up that another client left in the database. */
    private record StoredWakeUp(String session, Cursor cursor, LockName name, long drawnAt) {}

    /** How far the wake-ups of one session have been delivered. */
    private static final class Cursor {
        /** The counter of the latest wake-up that was delivered; written by the thread alone. */
        private volatile long delivered;

        /** The counter up to which delivered rows were removed. */
        private volatile long cleaned;

        /** Whether the rows were queried at least once; confined to the thread. */
        private boolean queried;
    }
}

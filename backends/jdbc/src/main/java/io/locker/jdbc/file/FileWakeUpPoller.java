package io.locker.jdbc.file;

import io.locker.api.BackendUnavailableException;
import io.locker.api.LockName;
import io.locker.internal.DaemonThreads;
import io.locker.spi.LockRecord;
import io.locker.spi.StoreSessions.WakeListener;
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
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * Delivers the wake-ups of this client's sessions, on one thread that runs while there are sessions.
 *
 * <p>Between sessions of one client, a wake-up is passed in memory. From another client it arrives as a row in the
 * database, written by the transaction that it announces. SQLite keeps a version number in shared memory that changes
 * with each commit of another connection. Reading it is cheap, and the rows are queried only when it has changed.
 *
 * <p>The polling rate depends on what this client does. One that only holds locks, or is idle, polls ten times a second
 * whatever the others write. One that takes or awaits locks polls more often, and most often while locks change.
 * Heartbeats change no lock.
 */
final class FileWakeUpPoller {
    private static final long BUSY_NANOS = TimeUnit.MILLISECONDS.toNanos(1);
    private static final long QUIET_NANOS = TimeUnit.MILLISECONDS.toNanos(12);
    private static final long IDLE_NANOS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final long BLIND_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private static final long FIRST_CHORES_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final long CHORES_NANOS = TimeUnit.MINUTES.toNanos(1);

    /** How long after a change the poller expects another one at any moment. */
    private static final long EXPECTANT_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

    /** The version of a database that has not been queried yet, or could not be. */
    private static final long NONE = -1;

    private static final long BLIND = -2;

    /** A waiter far back in the queue reads its lock after eight times {@code lookAgain}, and is active meanwhile. */
    private static final int ACTIVE_POLLS = 9;

    private static final String COUNTER = "select coalesce(max(revision), 0) from locker_lock where name = ''";
    private static final String WOKEN =
            "select name, drawn_at from locker_wake where session = ? and drawn_at > ? order by drawn_at";

    private static final String CLEAN = "delete from locker_wake where session = ? and drawn_at <= ?";

    private final SqliteTransactionRunner connection;
    private final Runnable chores;
    private final long activeNanos;
    private final Map<String, ListeningSession> sessions = new ConcurrentHashMap<>();
    private final Queue<WakeUp> own = new ConcurrentLinkedQueue<>();

    /** Guards starting and stopping the thread, so that no session is left without one. */
    private final ReentrantLock threadMutex = new ReentrantLock();

    private volatile @Nullable Thread thread;

    private volatile long activeUntil = System.nanoTime();

    /** The last version read from the database. Confined to the thread, like the following fields. */
    private long version = NONE;

    private long counter;
    private long changedAt;
    private long choresDueAt;

    /**
     * Creates an idle poller.
     *
     * @param connection a connection for this poller alone
     * @param chores maintenance that the thread runs at its start and periodically; may throw if the database is
     *     unavailable
     * @param lookAgain how often a waiter reads its lock
     */
    FileWakeUpPoller(SqliteTransactionRunner connection, Runnable chores, Duration lookAgain) {
        activeNanos = Math.max(TimeUnit.SECONDS.toNanos(1), ACTIVE_POLLS * lookAgain.toNanos());
        this.connection = connection;
        this.chores = chores;
    }

    /** Begins to deliver the wake-ups of a session. */
    void listen(String session, WakeListener listener) {
        threadMutex.lock();
        try {
            sessions.put(session, new ListeningSession(listener));
            if (thread == null) {
                Thread fresh = DaemonThreads.create("locker-file-watch", this::run);
                thread = fresh;
                fresh.start();
            }
        } finally {
            threadMutex.unlock();
        }
    }

    /**
     * Keeps an active client active. An idle client becomes active only if a claim waits in the record, because holders
     * and the sweep also read locks now and then, and expect no wake-up.
     */
    void onRead(LockRecord record) {
        String document = record.document();
        boolean hasWaiter = document != null && (document.contains("\nwait ") || document.contains("\nupgrade "));
        if (hasWaiter || !record.inbox().isEmpty() || !isIdle(System.nanoTime())) {
            markActive();
        }
    }

    private boolean isIdle(long now) {
        return now - activeUntil >= 0;
    }

    /** This client writes or awaits a lock, so wake-ups are urgent for a while. */
    void markActive() {
        long now = System.nanoTime();
        boolean wasIdle = isIdle(now);
        activeUntil = now + activeNanos;
        if (wasIdle) {
            LockSupport.unpark(thread);
        }
    }

    /** Stops the delivery to a session. */
    void forget(String session) {
        if (sessions.remove(session) != null) {
            LockSupport.unpark(thread);
        }
    }

    /** Stops all delivery, and closes the connection. */
    void close() {
        sessions.clear();
        LockSupport.unpark(thread);
        connection.close();
    }

    /** Returns the sessions that belong to other clients. */
    Set<String> others(Set<String> wake) {
        if (wake.isEmpty() || sessions.keySet().containsAll(wake)) {
            return wake.isEmpty() ? wake : Set.of();
        }
        Set<String> others = new HashSet<>(wake);
        others.removeAll(sessions.keySet());
        return others;
    }

    /** Wakes those of the given sessions that belong to this client. */
    void wakeOwn(LockName name, Set<String> wake) {
        boolean any = false;
        for (String session : wake) {
            if (sessions.containsKey(session)) {
                own.add(new WakeUp(session, name));
                any = true;
            }
        }
        if (any) {
            LockSupport.unpark(thread);
        }
    }

    /** Whether there are no rows that {@link #clean} would remove. */
    boolean isClean() {
        for (ListeningSession listening : sessions.values()) {
            if (listening.delivered > listening.cleaned) {
                return false;
            }
        }
        return true;
    }

    /** Removes the rows of wake-ups that were delivered, within a transaction that writes anyway. */
    void clean(SqliteStatementRunner sql) throws SQLException {
        for (Map.Entry<String, ListeningSession> entry : sessions.entrySet()) {
            ListeningSession listening = entry.getValue();
            long delivered = listening.delivered;
            if (delivered > listening.cleaned) {
                sql.change(CLEAN, entry.getKey(), delivered);
                listening.cleaned = delivered;
            }
        }
    }

    private void run() {
        changedAt = System.nanoTime();
        choresDueAt = changedAt + FIRST_CHORES_NANOS;
        long pause = QUIET_NANOS;
        while (!ended()) {
            // Pause first, so that a short-lived process does not pay for polling that it does not need.
            LockSupport.parkNanos(this, pause);
            deliverOwn();
            pause = poll();
            doChoresIfDue();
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

    private boolean ended() {
        if (!sessions.isEmpty()) {
            return false;
        }
        threadMutex.lock();
        try {
            if (sessions.isEmpty()) {
                own.clear();
                thread = null;
                return true;
            }
            return false;
        } finally {
            threadMutex.unlock();
        }
    }

    private void deliverOwn() {
        for (WakeUp wakeUp = own.poll(); wakeUp != null; wakeUp = own.poll()) {
            ListeningSession listening = sessions.get(wakeUp.session());
            if (listening != null) {
                listening.listener.wake(wakeUp.name());
            }
        }
    }

    /** Polls once, and returns how long to pause. */
    long poll() {
        long before = version;
        long counterBefore = counter;
        try {
            List<StoredWakeUp> rows = connection.query(this::rows);
            for (StoredWakeUp row : rows) {
                row.listening.listener.wake(row.name);
                row.listening.delivered = row.drawnAt;
            }
        } catch (BackendUnavailableException e) {
            // Waiters poll their locks themselves, and their own calls report the failure.
            version = BLIND;
            return BLIND_NANOS;
        }
        if (before == BLIND) {
            sessions.values().forEach(listening -> listening.listener.gap());
        }
        long now = System.nanoTime();
        if (counter != counterBefore) {
            changedAt = now;
        }
        if (isIdle(now)) {
            return IDLE_NANOS;
        }
        return now - changedAt < EXPECTANT_NANOS ? BUSY_NANOS : QUIET_NANOS;
    }

    private List<StoredWakeUp> rows(SqliteStatementRunner sql) throws SQLException {
        boolean idle = isIdle(System.nanoTime());
        // Read the version before the rows, so that a commit in between changes it again for the next poll. An idle
        // client with one session skips it: that statement costs as much as the query that it might save.
        long present = idle && sessions.size() == 1 ? NONE : sql.number("pragma data_version");
        boolean changed = present == NONE || present != version;
        List<StoredWakeUp> rows = new ArrayList<>();
        for (Map.Entry<String, ListeningSession> entry : sessions.entrySet()) {
            ListeningSession listening = entry.getValue();
            if (changed || !listening.queried) {
                rows.addAll(sql.all(
                        row -> new StoredWakeUp(listening, new LockName(row.getString(1)), row.getLong(2)),
                        WOKEN,
                        entry.getKey(),
                        listening.delivered));
                listening.queried = true;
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
    private record StoredWakeUp(ListeningSession listening, LockName name, long drawnAt) {}

    /** A session for which wake-ups are delivered. */
    private static final class ListeningSession {
        private final WakeListener listener;

        /** The counter of the latest wake-up that was delivered; written by the thread alone. */
        private volatile long delivered;

        /** The counter up to which delivered rows were removed. */
        private volatile long cleaned;

        /** Whether the rows were queried at least once; confined to the thread. */
        private boolean queried;

        ListeningSession(WakeListener listener) {
            this.listener = listener;
        }
    }
}

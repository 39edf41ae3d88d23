package io.locker.jdbc.connection;

import io.locker.api.LockException;
import io.locker.api.LockName;
import io.locker.internal.concurrent.DaemonThreads;
import io.locker.internal.failure.Backoff;
import io.locker.spi.LockRecord;
import io.locker.spi.StoreSessions.WakeListener;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * Delivers the wake-ups of a database that has no notifications, on one thread that runs while the client has sessions.
 * A subclass has the query, and chooses the pause. Times are values of {@link System#nanoTime()}.
 *
 * <p>A client is <i>active</i> for a while after it has contended for a lock. Wake-ups are urgent only then.
 */
public abstract class WakeUpPoller {
    /** The pause of an inactive client that holds locks. */
    protected static final long INACTIVE_PAUSE = TimeUnit.MILLISECONDS.toNanos(100);

    /** The pause of an active client while locks change. */
    protected static final long SHORTEST_PAUSE = TimeUnit.MILLISECONDS.toNanos(1);

    /** A waiter far back in the queue reads its lock only once in eight intervals, and stays active meanwhile. */
    private static final int ACTIVE_INTERVALS = 9;

    private final String threadName;
    private final Backoff retry;
    private final long activeNanos;
    private final Map<String, WakeListener> listeners = new ConcurrentHashMap<>();

    /** Guards starting and stopping the thread, so that no session is left without one. */
    private final Object threadMutex = new Object();

    private volatile @Nullable Thread thread;
    private volatile @Nullable Runnable afterLastPoll;
    private volatile long activeUntil = System.nanoTime();
    private volatile boolean closed;

    /**
     * Creates a poller without sessions.
     *
     * @param retry the pauses after failed polls
     * @param lookAgain how often a waiter reads its lock
     */
    protected WakeUpPoller(String threadName, Backoff retry, Duration lookAgain) {
        this.threadName = threadName;
        this.retry = retry;
        activeNanos = Math.max(TimeUnit.SECONDS.toNanos(1), ACTIVE_INTERVALS * lookAgain.toNanos());
    }

    /** Returns the time between two polls. The thread asks again after each {@link #signal}. */
    protected abstract long pause(long now);

    /** Queries the database once and calls {@link #wake}, or throws a {@link LockException}. */
    protected abstract void poll();

    /** Runs on the thread before each pause and each poll, and must not throw. */
    protected void beforeStep() {}

    /** Begins to deliver the wake-ups of a session. */
    public void listen(String session, WakeListener listener) {
        synchronized (threadMutex) {
            listeners.put(session, listener);
            afterLastPoll = null;
            if (thread == null) {
                Thread fresh = DaemonThreads.create(threadName, this::run);
                thread = fresh;
                fresh.start();
            }
        }
        signal();
    }

    /** Stops the delivery to a session. */
    public void forget(String session) {
        listeners.remove(session);
        signal();
    }

    /**
     * Closes the idle connections of a client without sessions. The last session's poll may still be using one, so the
     * thread repeats that as it ends, unless a session has opened meanwhile.
     */
    public final void suspend(Runnable closeIdleConnections) {
        afterLastPoll = closeIdleConnections;
        closeIdleConnections.run();
    }

    /** Stops all delivery. */
    public void close() {
        closed = true;
        listeners.clear();
        signal();
    }

    /** Records that the client contends for a lock. */
    public final void markActive() {
        long now = System.nanoTime();
        boolean wasActive = isActive(now);
        activeUntil = now + activeNanos;
        if (!wasActive) {
            signal();
        }
    }

    protected final boolean isActive(long now) {
        return now - activeUntil < 0;
    }

    protected final Set<String> sessions() {
        return listeners.keySet();
    }

    /** Wakes a session, unless it was forgotten. */
    protected final void wake(String session, LockName name) {
        WakeListener listener = listeners.get(session);
        if (listener != null) {
            listener.wake(name);
        }
    }

    /** Wakes a session with the record that a swap left, including its inbox, unless the session was forgotten. */
    protected final void wake(String session, LockName name, LockRecord written) {
        WakeListener listener = listeners.get(session);
        if (listener != null) {
            listener.wake(name, written, true);
        }
    }

    /** Ends the thread's current wait. */
    protected final void signal() {
        LockSupport.unpark(thread);
    }

    private void run() {
        int failures = 0;
        // Pause first, so that a short-lived process does not pay for polling that it does not need.
        long polledAt = System.nanoTime();
        while (!stopIfUnused()) {
            beforeStep();
            long now = System.nanoTime();
            long wait = (failures > 0 ? retry.delay(failures) : pause(now)) - (now - polledAt);
            if (wait > 0) {
                LockSupport.parkNanos(this, wait);
                continue;
            }
            try {
                poll();
                if (failures > 0) {
                    listeners.values().forEach(WakeListener::gap);
                }
                failures = 0;
            } catch (LockException e) {
                // Waiters read their locks meanwhile, and those requests report the failure.
                failures++;
            }
            polledAt = System.nanoTime();
        }
        Runnable closeIdleConnections = afterLastPoll;
        if (closeIdleConnections != null) {
            closeIdleConnections.run();
        }
    }

    private boolean stopIfUnused() {
        if (!closed && !listeners.isEmpty()) {
            return false;
        }
        synchronized (threadMutex) {
            boolean unused = closed || listeners.isEmpty();
            if (unused) {
                thread = null;
            }
            return unused;
        }
    }
}

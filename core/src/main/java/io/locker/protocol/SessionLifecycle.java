package io.locker.protocol;

import io.locker.api.LockException;
import io.locker.api.Loss;
import io.locker.api.OutcomeUnknownException;
import io.locker.internal.failure.Backoff;
import io.locker.internal.failure.RetryPolicy;
import io.locker.spi.StoreSessions.NewSession;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The life of one session, as a state machine without threads, clocks or I/O: it is opened, kept alive by heartbeats,
 * and closed or lost.
 *
 * <p>The deadline is counted from the moment at which the last confirmed request was first sent, less a margin for
 * clocks that run at different speeds. After the deadline the session is permanently lost, regardless of later
 * responses, because the store may have granted its locks to other clients.
 *
 * <p>A heartbeat is due every twelfth of the lease. The session therefore survives an outage of five sixths of the
 * lease, with time left to reconnect.
 *
 * <p>A backend can outlive its outage with a lost session, and grant it locks for another lease. So the client goes on
 * closing a lost session until the backend responds, unless the session is {@linkplain #close closed}.
 *
 * <p>Times are nanoseconds of one monotonic clock. Not safe for use by several threads.
 *
 * <p>Before another client takes over an expired session's locks, it marks that session as permanently dead, with a
 * conditional write. A session's id is never reused. Otherwise a late heartbeat could revive a client whose locks have
 * new holders.
 *
 * @see <a href="https://doi.org/10.1145/74850.74870">Gray and Cheriton, Leases, SOSP 1989</a>
 */
public final class SessionLifecycle {
    /** The state of a session. */
    public enum Phase {
        /** The backend has not recorded the session yet. */
        NEW,
        /** The session is recorded, and has not been found to be lost. */
        ALIVE,
        /** The session ended without being closed by its owner. */
        LOST,
        /** The session was closed by its owner. */
        CLOSED
    }

    /** The part of a lease that the clocks of two machines may differ by, as a divisor. */
    private static final int DRIFT = 50;

    private static final long LEAST_MARGIN = 10_000_000L;

    /** Very short leases are renewed less often than twelve times, to bound the load on the backend. */
    private static final long MIN_INTERVAL = 250_000_000L;

    /** A shorter timeout would discard healthy connections, and could not cover a connect. */
    private static final long MIN_TIMEOUT = 500_000_000L;

    private static final int CLOSE_ATTEMPTS = 3;

    /** Independent of the lease, because an outage can last for any number of leases. */
    private static final Backoff CLOSE_BACKOFF = Backoff.ofMillis(40, 1_000);

    private final NewSession session;
    private final long requestTimeout;
    private final long interval;
    private final Backoff backoff;
    private final long lease;
    private final long margin;

    private Phase phase = Phase.NEW;
    private @Nullable BackendRequest inFlight;
    private long sentAt;
    private long nextAt;
    private long deadline;
    private long lastActiveAt;
    private int failures;
    private boolean extraHeartbeat;
    private boolean closing;
    private boolean ended;
    private Loss.Reason lostBy = Loss.Reason.EXPIRED;

    /** Creates a session that the backend has not recorded yet. Its id must never have been used. */
    public SessionLifecycle(NewSession session, Duration requestTimeout, long now) {
        this.session = session;
        lease = session.timeToLive().toNanos();
        margin = marginOf(session.timeToLive());
        this.requestTimeout = requestTimeout.toNanos();
        interval = Math.max(lease / 12, Math.min(lease / 3, MIN_INTERVAL));
        backoff = new Backoff(40_000_000L, Math.clamp(lease / 60, 10_000_000L, 1_000_000_000L));
        nextAt = now;
        deadline = now;
        lastActiveAt = now;
    }

    /** Returns the nanoseconds that a holder subtracts from a lease: a fiftieth, and at least 10 ms. */
    public static long marginOf(Duration lease) {
        return Math.max(LEAST_MARGIN, lease.toNanos() / DRIFT);
    }

    /** Returns the nanoseconds between the heartbeats that keep the session alive. */
    public long interval() {
        return interval;
    }

    public String id() {
        return session.id();
    }

    /** Returns the state of the session, as of the last call. */
    public Phase phase() {
        return phase;
    }

    /** Returns why the session was lost; undefined unless it is lost. */
    public Loss.Reason lostBy() {
        return lostBy;
    }

    /**
     * Returns the time before which the backend cannot have granted the session's locks to other clients. It is in the
     * past unless the session is alive.
     */
    public long deadline() {
        return deadline;
    }

    /** Checks the deadline, and returns the next request; null if a response is pending or none is due yet. */
    public @Nullable BackendRequest next(long now) {
        checkDeadline(now);
        lastActiveAt = now;
        boolean isDue = now - nextAt >= 0 || (extraHeartbeat && phase == Phase.ALIVE);
        extraHeartbeat = false;
        if (inFlight != null || ended || !isDue) {
            return null;
        }
        if (closing || phase == Phase.LOST) {
            inFlight = new BackendRequest.CloseSession(session.id());
        } else {
            inFlight = phase == Phase.NEW
                    ? new BackendRequest.OpenSession(session)
                    : new BackendRequest.Heartbeat(session.id(), heartbeatTimeout(now));
        }
        sentAt = now;
        return inFlight;
    }

    /**
     * Makes the following call of {@link #next} return a heartbeat, if the session is alive and no response is pending.
     * The lease does not depend on that heartbeat, so it is not repeated if it fails.
     */
    public void requestExtraHeartbeat() {
        extraHeartbeat = true;
    }

    /**
     * Half of the remaining lease, so that a heartbeat on a dead connection leaves time for one on a new connection.
     */
    private Duration heartbeatTimeout(long now) {
        long timeout = Math.max((deadline - now) / 2, Math.min(lease / 2, MIN_TIMEOUT));
        return Duration.ofNanos(Math.min(requestTimeout, timeout));
    }

    /**
     * Marks the session as lost if its deadline has passed. A long gap between calls means that the process was paused.
     */
    public void checkDeadline(long now) {
        if (phase == Phase.ALIVE && now - deadline >= 0) {
            boolean wasPaused = now - lastActiveAt >= lease / 2;
            lose(wasPaused && failures == 0 ? Loss.Reason.PAUSED : Loss.Reason.BACKEND_DOWN, now);
        }
    }

    /** Handles the backend's unsolicited report that the session has ended. */
    public void endedAtBackend(long now) {
        checkDeadline(now);
        if (phase == Phase.ALIVE) {
            lose(Loss.Reason.EXPIRED, now);
        }
        ended = ended || phase == Phase.LOST;
    }

    /** The first end counts: an answer that comes late changes neither the phase nor the reason. */
    private void lose(Loss.Reason why, long now) {
        if (phase == Phase.LOST || phase == Phase.CLOSED) {
            return;
        }
        phase = Phase.LOST;
        lostBy = why;
        nextAt = now;
        deadline = Math.min(deadline, now);
    }

    /** Handles the response to the request that {@link #next} returned. */
    public void answer(BackendResponse response, long now) {
        BackendRequest asked = inFlight;
        inFlight = null;
        checkDeadline(now);
        if (response instanceof BackendResponse.Alive alive) {
            onAnswer(asked, alive.alive(), now);
            return;
        }
        switch (response) {
            case BackendResponse.Failed failed -> onFailure(asked, failed.why(), now);
            case BackendResponse.Alive _,
                    BackendResponse.CurrentRecord _,
                    BackendResponse.Written _,
                    BackendResponse.DeadSessions _ -> throw new AssertionError(response);
        }
    }

    private void onFailure(@Nullable BackendRequest asked, LockException why, long now) {
        failures++;
        if (asked instanceof BackendRequest.OpenSession && why instanceof OutcomeUnknownException) {
            lose(Loss.Reason.BACKEND_DOWN, now);
            closing = true; // it has no claims, and an outage can leave many such sessions
        }
        boolean wasExtra = phase == Phase.ALIVE && sentAt - nextAt < 0;
        nextAt = wasExtra ? nextAt : sentAt + (phase == Phase.LOST ? CLOSE_BACKOFF : backoff).delay(failures);
        if (asked instanceof BackendRequest.CloseSession && failures >= CLOSE_ATTEMPTS) {
            ended = ended || closing || !RetryPolicy.mayPass(why);
        }
    }

    private void onAnswer(@Nullable BackendRequest asked, boolean isAlive, long now) {
        failures = 0;
        if (asked instanceof BackendRequest.CloseSession) {
            ended = true;
        } else if (!isAlive) {
            lose(Loss.Reason.EXPIRED, now);
            ended = true;
        } else if (phase == Phase.NEW || phase == Phase.ALIVE) {
            phase = Phase.ALIVE;
            deadline = sentAt + lease - margin;
            nextAt = closing ? now : sentAt + interval;
            checkDeadline(now);
        }
    }

    /** Ends the session, and makes at most three further attempts to close it at the backend. */
    public void close(long now) {
        if (phase == Phase.NEW || phase == Phase.ALIVE) {
            closing = true;
            deadline = now;
            nextAt = now;
            ended = phase == Phase.NEW && inFlight == null;
            phase = Phase.CLOSED;
        } else if (!closing) {
            closing = true;
            failures = 0;
            nextAt = now;
        }
    }

    /** Ends the session with one further attempt to close it, or with the one that is in flight. */
    public void closeOnce(long now) {
        close(now);
        failures = CLOSE_ATTEMPTS - 1;
        nextAt = now;
    }

    /** Ends the session, and sends no further request. */
    public void abandon(long now) {
        close(now);
        ended = true;
    }

    /** Returns when to call {@link #next} again if nothing else happens; far in the future if nothing is left to do. */
    public long due(long now) {
        if (ended) {
            return now + Long.MAX_VALUE / 4;
        }
        if (phase == Phase.ALIVE) {
            // Check periodically even while a response is pending, to detect a paused process.
            long at = inFlight != null ? lastActiveAt + lease / 4 : nextAt;
            return at - deadline > 0 ? deadline : at;
        }
        return inFlight != null ? now + lease : nextAt;
    }

    /** Returns whether the backend has ended the session, or will end it without a further request. */
    public boolean isEnded() {
        return ended;
    }
}

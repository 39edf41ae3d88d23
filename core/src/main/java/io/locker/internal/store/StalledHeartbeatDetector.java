package io.locker.internal.store;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.locker.api.Liveness;
import io.locker.spi.TimeSource;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Detects stalled heartbeats of other sessions, using this client's own monotonic clock. It counts from when it first
 * saw a heartbeat, which is after the owner sent it, so the owner's lease ends before the session counts as stalled.
 *
 * <p>No wall clock is involved, and the clocks of two processes are never compared. If there are too many sessions, the
 * least recently used observation is dropped, which can only delay a detection. Thread-safe.
 */
public final class StalledHeartbeatDetector {
    /** The longest time between the heartbeats of a session with claims that others must watch, in nanoseconds. */
    public static final long MAX_HEARTBEAT_INTERVAL = 4_000_000_000L;

    private static final int REMEMBERED = 10_000;

    private final TimeSource time;

    @GuardedBy("this")
    private final Map<String, ObservedHeartbeat> observed = new LinkedHashMap<>(16, 0.75f, true) {
        private static final long serialVersionUID = 1L;

        @Override
        protected boolean removeEldestEntry(Map.Entry<String, ObservedHeartbeat> eldest) {
            return size() > REMEMBERED;
        }
    };

    public StalledHeartbeatDetector(TimeSource time) {
        this.time = time;
    }

    /** Records a heartbeat, and returns whether it has been unchanged for a whole lease. */
    public synchronized boolean isStalled(String session, long beat, long leaseNanos) {
        long now = time.nanos();
        ObservedHeartbeat first = observed.get(session);
        if (first == null || first.beat != beat) {
            observed.put(session, new ObservedHeartbeat(beat, now, first == null ? Liveness.UNKNOWN : Liveness.ALIVE));
            return false;
        }
        if (now - first.atNanos < leaseNanos) {
            return false;
        }
        observed.put(session, new ObservedHeartbeat(beat, first.atNanos, Liveness.DEAD));
        return true;
    }

    /** Returns whether a session's heartbeat had changed or stalled when it was last recorded, or neither yet. */
    public synchronized Liveness liveness(String session) {
        ObservedHeartbeat last = observed.get(session);
        return last == null ? Liveness.UNKNOWN : last.liveness;
    }

    /** Forgets a session that is dead. */
    public synchronized void forget(String session) {
        observed.remove(session);
    }

    /** A beat, and when it was seen first. */
    private record ObservedHeartbeat(long beat, long atNanos, Liveness liveness) {}
}

package io.locker.tableclient;

import io.locker.statemachine.Event;
import io.locker.statemachine.LockTable;
import io.locker.statemachine.LockTable.SessionView;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * What a participant knows about the liveness of sessions. This information is only reported and never ends a session,
 * so it may rely on the log's timestamps, which are not safe for timing a lease.
 */
final class ObservedSessions {
    private static final int MAX_EXPIRED = 10_000;

    /** The number of heartbeats that each session had when the participant caught up. */
    private final Map<String, Long> beatsAtJoin = new HashMap<>();

    private final Set<String> expired = new LinkedHashSet<>();
    private long lastTimestamp;

    /**
     * Records the heartbeat counts when the participant has caught up. The heartbeats so far may be old, so they do not
     * prove that a session is alive.
     */
    void caughtUp(LockTable table) {
        beatsAtJoin.clear();
        table.sessions().forEach(session -> beatsAtJoin.put(session.session(), session.beat()));
    }

    void applied(long timestamp, List<Event> events) {
        lastTimestamp = timestamp;
        for (Event event : events) {
            if (event instanceof Event.SessionEnded ended && ended.expired()) {
                expired.add(ended.session());
                if (expired.size() > MAX_EXPIRED) {
                    expired.remove(expired.iterator().next());
                }
            }
        }
    }

    boolean hasExpired(String session) {
        return expired.contains(session);
    }

    /** Returns whether a session was active since the participant caught up, or within its lease by the log's clock. */
    boolean wasActive(SessionView session) {
        long silence = lastTimestamp - session.lastBeat();
        return session.beat() != beatsAtJoin.getOrDefault(session.session(), -1L)
                || (lastTimestamp != 0 && silence >= 0 && silence < session.lease());
    }
}

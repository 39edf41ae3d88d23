package io.locker.replica;

import io.locker.statemachine.Command;
import io.locker.statemachine.LockTable;
import io.locker.statemachine.LockTable.SessionView;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;

/**
 * Tracks how long each session has been silent, on this participant's clock and from the moment it saw the session's
 * last activity. A session that is silent for its whole lease must be expired.
 *
 * <p>All participants track all sessions. To avoid simultaneous expiry entries, each waits a little longer according to
 * its rank; the first entry makes the others void.
 */
public final class SessionExpiryTracker {
    /** Ten years, in microseconds: a session that asks for more lives so long. */
    private static final long LONGEST_LEASE = 10L * 365 * 24 * 3_600 * 1_000_000;

    /** Who would be judged when. */
    private record ExpiryCheck(long at, String session) implements Comparable<ExpiryCheck> {
        @Override
        public int compareTo(ExpiryCheck other) {
            int byTime = Long.compare(at - other.at, 0);
            return byTime != 0 ? byTime : session.compareTo(other.session);
        }
    }

    private final Map<String, Long> silentSince = new HashMap<>();
    private final PriorityQueue<ExpiryCheck> checks = new PriorityQueue<>();

    /** Resets the tracker, and restarts the lease of every session. */
    public void begin(LockTable table, long now) {
        silentSince.clear();
        checks.clear();
        table.sessions().forEach(session -> sign(session, now));
    }

    /** Records that a session was active, opened or ended, given the table after the change. */
    public void sign(String id, LockTable table, long now) {
        Optional<SessionView> session = table.session(id);
        if (session.isPresent()) {
            sign(session.get(), now);
        } else {
            silentSince.remove(id);
        }
    }

    private void sign(SessionView session, long now) {
        if (silentSince.put(session.session(), now) == null) {
            checks.add(new ExpiryCheck(now + lease(session), session.session()));
        }
    }

    private static long lease(SessionView session) {
        return Math.min(session.lease(), LONGEST_LEASE) * 1_000;
    }

    /** Returns whether a session has been silent for its whole lease; false if it is not tracked. */
    public boolean isSilent(SessionView session, long now) {
        Long since = silentSince.get(session.session());
        return since != null && now - since - lease(session) >= 0;
    }

    /**
     * Returns the commands that expire the overdue sessions.
     *
     * @param rankDelay the additional delay for this participant's rank
     * @param again the delay before a command is repeated
     */
    public List<Command> overdue(LockTable table, long now, long rankDelay, long again) {
        List<Command> over = new ArrayList<>();
        while (!checks.isEmpty() && now - checks.peek().at >= 0) {
            String id = checks.remove().session;
            Long since = silentSince.get(id);
            Optional<SessionView> session = table.session(id);
            if (since == null || session.isEmpty()) {
                silentSince.remove(id);
                continue;
            }
            long due = since + lease(session.get());
            if (now - due < 0) {
                checks.add(new ExpiryCheck(due, id));
            } else if (now - due < rankDelay) {
                checks.add(new ExpiryCheck(due + rankDelay, id));
            } else {
                over.add(new Command.ExpireSession(id, session.get().beat(), table.term()));
                checks.add(new ExpiryCheck(now + again, id));
            }
        }
        return over;
    }

    /** Returns when to call {@link #overdue} again; far in the future if no session is tracked. */
    public long due(long now) {
        ExpiryCheck first = checks.peek();
        return first == null ? now + Long.MAX_VALUE / 4 : first.at;
    }

    public boolean isDue(long now) {
        ExpiryCheck first = checks.peek();
        return first != null && now - first.at >= 0;
    }
}

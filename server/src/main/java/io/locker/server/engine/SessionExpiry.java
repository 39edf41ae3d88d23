package io.locker.server.engine;

import io.locker.replica.SessionExpiryTracker;
import io.locker.statemachine.Command;
import io.locker.statemachine.LockTable;
import io.locker.statemachine.LockTable.SessionView;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Tracks sessions on the leader's clock, and ends those that were silent for their whole lease.
 *
 * <p>While a session's expiry is appended but not yet applied, it is unknown whether the session is alive. Calls that
 * depend on that wait here.
 */
final class SessionExpiry {
    private static final long RETRY_NANOS = 1_000_000_000L;
    private static final int MOST_AT_ONCE = 128;

    private final SessionExpiryTracker watch = new SessionExpiryTracker();
    private final ArrayDeque<String> silent = new ArrayDeque<>();
    private final Map<String, List<ClientCall>> expiring = new HashMap<>();

    /** Restarts the lease of every session. */
    void begin(LockTable table, long now) {
        watch.begin(table, now);
    }

    /** Called when a session has sent a heartbeat, or was opened or ended. */
    void sign(String session, LockTable table, long now) {
        watch.sign(session, table, now);
    }

    /** Returns the commands that end expired sessions; only some of them if there are many. */
    List<Command> expireCommands(LockTable table, long now) {
        for (Command expiry : watch.overdue(table, now, 0, RETRY_NANOS)) {
            if (expiry instanceof Command.ExpireSession expire) {
                silent.add(expire.session());
            }
        }
        List<Command> expiries = new ArrayList<>();
        while (!silent.isEmpty() && expiries.size() < MOST_AT_ONCE) {
            String id = silent.remove();
            Optional<SessionView> session = table.session(id);
            if (session.isPresent() && watch.isSilent(session.get(), now) && !expiring.containsKey(id)) {
                expiring.put(id, new ArrayList<>());
                expiries.add(new Command.ExpireSession(id, session.get().beat(), table.term()));
            }
        }
        return expiries;
    }

    /** Defers a call if its session's expiry is in flight; returns whether it did. */
    boolean deferWhileExpiring(String session, ClientCall call) {
        List<ClientCall> waiting = expiring.get(session);
        if (waiting == null) {
            return false;
        }
        waiting.add(call);
        return true;
    }

    /** Removes and returns the calls that were deferred while the session's expiry was in flight. */
    List<ClientCall> takeDeferred(String session) {
        List<ClientCall> waiting = expiring.remove(session);
        return waiting == null ? List.of() : waiting;
    }

    /** Returns the earliest time at which a session may expire. */
    long due(long now) {
        return silent.isEmpty() ? watch.due(now) : now;
    }
}

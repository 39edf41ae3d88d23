package io.locker.server.raft.membership;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a node is an admitted member that has caught up with its leader.
 *
 * <p>A busy follower always trails the leader a little. So the tracker works in rounds: it notes the leader's commit
 * index, and the node is up to date if it applies that entry within {@link #MAX_LAG}.
 */
public final class CatchUpTracker {
    static final Duration MAX_LAG = Duration.ofSeconds(5);

    @GuardedBy("this")
    private long term;

    @GuardedBy("this")
    private long committed;

    @GuardedBy("this")
    private @Nullable Round round;

    @GuardedBy("this")
    private boolean caughtUp;

    private record Round(long target, long beganAt) {}

    /** Records a leader's commit index, unless that leader is deposed. */
    public synchronized void leaderCommitted(long leaderTerm, long index) {
        if (leaderTerm > term) {
            term = leaderTerm;
            reset();
        }
        if (leaderTerm == term) {
            committed = Math.max(committed, index);
        }
    }

    /** Requires the node to catch up again, because it may have missed entries. */
    public synchronized void reset() {
        round = null;
        caughtUp = false;
    }

    /** Returns whether a node that knows a leader is up to date; {@code now} is in monotonic nanoseconds. */
    public synchronized boolean isCaughtUp(ReplicaState replica, long now) {
        Round current = round == null ? new Round(committed, now) : round;
        boolean reached = replica.applied() >= current.target();
        boolean late = now - current.beganAt() > MAX_LAG.toNanos() && replica.applied() < committed;
        if (late || !replica.isVoter()) {
            caughtUp = false;
        } else if (reached && replica.isAdmitted() && replica.term() >= term) {
            // A new leader's commit index is too low until it has committed an entry of its own term.
            caughtUp = true;
        }
        round = reached ? new Round(committed, now) : current;
        return caughtUp;
    }
}

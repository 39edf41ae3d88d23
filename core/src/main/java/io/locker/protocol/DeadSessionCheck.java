package io.locker.protocol;

import java.util.Set;

/**
 * When a {@link StoreLockClient} that waits or sweeps asks the store for dead sessions, and for which.
 *
 * <p>Invariant: a check becomes due only when a response has brought the record (rule 5).
 */
final class DeadSessionCheck {
    private final LockBlockerWatch blockers;
    private final QueueMotion motion;
    private final boolean postsConflict;

    private boolean due;
    private boolean polling; // the current request is a periodic poll
    private boolean sweeping; // the check covers all other sessions, not only the blockers
    private boolean timedOutUnchecked;

    DeadSessionCheck(StoreLockSettings settings, LockBlockerWatch blockers, QueueMotion motion) {
        this.blockers = blockers;
        this.motion = motion;
        postsConflict = settings.profile().hasConflictingPosts();
    }

    /** Requests a check if the waiter has made none. If all waiters left without one, a dead holder would stay. */
    void onWaiterTimedOut() {
        timedOutUnchecked |= motion.waitsUnchecked();
    }

    void requestSweep() {
        sweeping = true;
    }

    void setPolling(boolean isPoll) {
        polling = isPoll;
    }

    void onRecordReceived(long now) {
        boolean isTime = (polling && (!postsConflict || motion.isCheckDue(now))) || motion.isCheckOverdue(now);
        due = sweeping || timedOutUnchecked || (isTime && blockers.anyWaits());
    }

    /** Makes the check due, because the record that was just received has a holder that is probably dead. */
    void onSuspectSeen() {
        due = true;
    }

    boolean isDue() {
        return due;
    }

    /** Begins the check that is due, and returns the sessions to ask about, if any. */
    Set<String> begin(KnownRecord known, long now) {
        due = false;
        Set<String> suspects = suspects(known, now);
        timedOutUnchecked = false;
        sweeping = false;
        return suspects;
    }

    private Set<String> suspects(KnownRecord known, long now) {
        if (sweeping) {
            return blockers.others(known.decoded(), known.deadSessions());
        }
        return (postsConflict && motion.isMoving(now)) || !blockers.anyWaits()
                ? blockers.holders(known.decoded())
                : blockers.sessionsAhead(known.decoded(), known.deadSessions());
    }

    void onAnswered(long sentAt) {
        motion.checked(sentAt);
        timedOutUnchecked = false;
    }
}

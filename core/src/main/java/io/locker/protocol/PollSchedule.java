package io.locker.protocol;

/**
 * When a {@link StoreLockClient} polls the record.
 *
 * <p>Invariant: the client polls while it has a claim, and for a while after an unknown outcome (rule 3). So it finds
 * every change without a wake-up.
 *
 * <p>Polls are less frequent if the waiter is far back in the queue, or if its client uses many locks. On a versioned
 * store, they also slow down while the lock keeps the same holder.
 */
final class PollSchedule {
    private final StoreLockSettings settings;
    private final LockBlockerWatch blockers;
    private final QueueMotion motion;

    private long dueAt;
    private long auditUntil; // the end of the polls for claims that a delayed request may add
    private long quietSince;

    PollSchedule(StoreLockSettings settings, LockBlockerWatch blockers, QueueMotion motion, long now) {
        this.settings = settings;
        this.blockers = blockers;
        this.motion = motion;
        dueAt = now + settings.pace().holding();
        auditUntil = now;
        quietSince = now;
    }

    boolean isActive(long now) {
        return !blockers.isEmpty() || now - auditUntil < 0;
    }

    boolean isDue(long now) {
        return now - dueAt >= 0 && isActive(now);
    }

    long dueAt() {
        return dueAt;
    }

    /** Notes an operation or a change of holders. Polls slow down while neither happens. */
    void onActivity(long at) {
        quietSince = at;
    }

    void onUnknownOutcome(long now) {
        auditUntil = now + settings.pace().audit();
    }

    /** Schedules the poll that follows a record. */
    void reschedule(DecodedRecord decoded, long lastSentAt, long now) {
        long quietInterval = settings.profile().quietPollInterval().toNanos();
        long usual = blockers.nextPollDelay(
                decoded, now - auditUntil < 0, now - quietSince, quietInterval, now - lastSentAt);
        motion.observe(decoded, blockers.firstPosition(), now);
        dueAt = now + motion.pollDelay(usual, now);
    }
}

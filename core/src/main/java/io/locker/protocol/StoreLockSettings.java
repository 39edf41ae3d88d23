package io.locker.protocol;

import io.locker.spi.StoreProfile;
import io.locker.statemachine.StateMachineLimits;

/**
 * The settings of a {@link StoreLockClient}. Times are in nanoseconds.
 *
 * @param handOvers the limits on local hand-overs while other processes are waiting
 * @param longestInbox how many requests an inbox may contain before a client that sees them applies them
 * @param maxFailures how many consecutive failures an acquire tolerates before it has a place in the queue
 */
public record StoreLockSettings(
        StateMachineLimits limits,
        HandOverLimits handOvers,
        int longestInbox,
        int maxFailures,
        PollIntervals pace,
        StoreProfile profile) {

    /**
     * The limits on hand-overs within a process, which need no request, once other processes are known to be waiting.
     * Callers that are already in the local queue go first; callers that join later do so only for a short time. That
     * time bounds the delay for other processes if holds are long, and pays off if holds are shorter than a hand-over
     * through the store.
     *
     * @param queued the maximum number of hand-overs to callers that were already queued
     * @param most the maximum number of hand-overs in total
     * @param moment how long callers that join later are also served, in nanoseconds
     */
    public record HandOverLimits(int queued, int most, long moment) {
        /** The default limits. */
        public static final HandOverLimits DEFAULT = new HandOverLimits(16, 64, 5_000_000L);
    }

    /**
     * The intervals at which a lock client polls the store. Times are in nanoseconds.
     *
     * @param waiting the interval for a waiter
     * @param holding the interval for a holder, in case the wake-up for a broken hold was lost
     * @param audit how long to poll after an unknown outcome, for claims that a late request may have left behind
     * @param keep for how long to remember a non-empty record that no caller needs any more
     * @param moving the interval for the first waiter while the lock changes hands; 0 if waiters do not poll sooner
     */
    public record PollIntervals(long waiting, long holding, long audit, long keep, long moving) {
        /** Creates intervals that do not depend on the speed of the queue. */
        public PollIntervals(long waiting, long holding, long audit, long keep) {
            this(waiting, holding, audit, keep, 0);
        }
    }

    /** Returns the maximum length of a document, in characters. */
    int maxDocument() {
        return limits.lock().document();
    }

    /** Returns the default settings for a store whose waiters poll at the given interval. */
    public static StoreLockSettings of(long pollIntervalNanos, StateMachineLimits limits) {
        PollIntervals pace = new PollIntervals(pollIntervalNanos, 30_000_000_000L, 30_000_000_000L, 1_000_000_000L);
        return new StoreLockSettings(limits, HandOverLimits.DEFAULT, 64, 3, pace, StoreProfile.DEFAULT);
    }

    /** Returns a copy for a store with limitations. */
    public StoreLockSettings with(StoreProfile changed) {
        return new StoreLockSettings(limits, handOvers, longestInbox, maxFailures, pace, changed);
    }

    /** Returns a copy that polls more often, for a store without wake-ups: only a poll finds a broken hold there. */
    public StoreLockSettings withoutWakeUps() {
        long moving = profile.hasConflictingPosts() ? 10_000_000L : 0;
        return new StoreLockSettings(
                limits,
                handOvers,
                longestInbox,
                maxFailures,
                new PollIntervals(pace.waiting(), 10_000_000_000L, pace.audit(), pace.keep(), moving),
                profile);
    }
}

package io.locker.protocol;

import io.locker.statemachine.StateMachineLimits;

/**
 * The figures that a lock client works by. Times are in nanoseconds.
 *
 * @param limits the limits of one lock
 * @param handOvers how far a process hands the lock on inside itself while others wait in the store
 * @param longestInbox how many requests may lie in an inbox before whoever sees them folds them
 * @param maxFailures how many failures in a row an acquire that has no place in the queue yet lives through
 * @param pace how often to look
 */
public record StoreLockSettings(
        StateMachineLimits limits, HandOverLimits handOvers, int longestInbox, int maxFailures, PollIntervals pace) {

    /**
     * How far a process hands the lock on inside itself, which costs no request, once it knows that others wait in the
     * store. Those who are in its queue then go first; those who join later do so only for a moment. The moment bounds
     * what that costs the others where work under the lock is long. It pays where work is so short that a hand-over
     * through the store takes longer.
     *
     * @param queued how many of those who are in its queue then, at most
     * @param most how many in all
     * @param moment for how long those who join later as well, in nanoseconds
     */
    public record HandOverLimits(int queued, int most, long moment) {
        /** What holds unless other figures are set. */
        public static final HandOverLimits DEFAULT = new HandOverLimits(16, 64, 5_000_000L);
    }

    /**
     * How often a lock client looks at the store without being woken. Times are in nanoseconds.
     *
     * @param waiting between two looks of one who waits
     * @param holding between two looks of one who holds, in case the word that the hold was broken got lost
     * @param audit for how long after an unknown outcome to look for what a late request may have left behind
     * @param keep for how long to remember a non-empty record that no caller needs any more
     */
    public record PollIntervals(long waiting, long holding, long audit, long keep) {}

    /** Returns the maximum length of a document, in characters. */
    int maxDocument() {
        return limits.lock().document();
    }

    /**
     * Returns the figures for a store.
     *
     * @param lookAgainNanos how often a waiter looks
     * @param limits the limits of one lock
     * @return the figures
     */
    public static StoreLockSettings of(long lookAgainNanos, StateMachineLimits limits) {
        PollIntervals pace = new PollIntervals(lookAgainNanos, 30_000_000_000L, 30_000_000_000L, 1_000_000_000L);
        return new StoreLockSettings(limits, HandOverLimits.DEFAULT, 64, 3, pace);
    }

    /**
     * Returns the figures for a store that wakes nobody: who holds can only find out by looking that the hold was
     * broken.
     *
     * @return figures with more frequent looks
     */
    public StoreLockSettings withoutWakeUps() {
        return new StoreLockSettings(
                limits,
                handOvers,
                longestInbox,
                maxFailures,
                new PollIntervals(pace.waiting(), 10_000_000_000L, pace.audit(), pace.keep()));
    }
}

package io.locker.replica;

import io.locker.protocol.StoreLockSettings.HandOverLimits;
import io.locker.statemachine.StateMachineLimits;

/**
 * The settings of a participant. Times are in nanoseconds.
 *
 * @param writer the id of the participant in its entries; never used before
 * @param limits the limits of the lock table; the same for all participants
 * @param snapshotEvery the number of entries between two snapshots; a long entry counts as several
 * @param slot how long the next participant in rank waits for another to append an expiry, a tick or a mark
 */
public record ParticipantSettings(
        String writer, StateMachineLimits limits, int snapshotEvery, long slot, RequestPacing pace) {
    private static final int SNAPSHOT_EVERY = 10_000;
    private static final long SLOT = 50_000_000L;

    /**
     * The limits on batching, retries and hand-overs.
     *
     * @param commands the maximum number of commands in one entry
     * @param characters the total length of commands, in characters, at which an entry is full
     * @param maxFailures how many consecutive failures an acquire tolerates before it has a place in the queue
     * @param handOvers the limits on hand-overs within a process while other processes are waiting
     */
    public record RequestPacing(int commands, int characters, int maxFailures, HandOverLimits handOvers) {}

    public static ParticipantSettings of(String writer) {
        return new ParticipantSettings(
                writer,
                StateMachineLimits.defaults(),
                SNAPSHOT_EVERY,
                SLOT,
                new RequestPacing(1_000, 200_000, 3, HandOverLimits.DEFAULT));
    }
}

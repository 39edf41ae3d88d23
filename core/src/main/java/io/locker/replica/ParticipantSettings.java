package io.locker.replica;

import io.locker.protocol.StoreLockSettings.HandOverLimits;
import io.locker.statemachine.StateMachineLimits;

/**
 * The settings of a participant. Times are in nanoseconds.
 *
 * @param writer names the participant in its entries; an id never used before
 * @param limits how much the table may take; equal for all participants
 * @param snapshotEvery how many entries lie between two snapshots; a long one counts as several
 * @param slot how long the next participant in rank waits for another to append an expiry, a tick or a mark
 * @param pace how requests are sent
 */
public record ParticipantSettings(
        String writer, StateMachineLimits limits, int snapshotEvery, long slot, RequestPacing pace) {
    private static final int SNAPSHOT_EVERY = 10_000;
    private static final long SLOT = 50_000_000L;

    /**
     * The limits on batching, retries and hand-overs.
     *
     * @param commands how many commands go into one entry at most
     * @param characters after how many characters of commands an entry is full
     * @param maxFailures how many consecutive failures an acquire tolerates before it has a place in the queue
     * @param handOvers how far a process hands a lock on inside itself while others wait
     */
    public record RequestPacing(int commands, int characters, int maxFailures, HandOverLimits handOvers) {}

    /**
     * Returns the default settings.
     *
     * @param writer names the participant
     * @return the settings
     */
    public static ParticipantSettings of(String writer) {
        return new ParticipantSettings(
                writer,
                StateMachineLimits.defaults(),
                SNAPSHOT_EVERY,
                SLOT,
                new RequestPacing(1_000, 200_000, 3, HandOverLimits.DEFAULT));
    }

    /**
     * Returns a copy with the given snapshot interval.
     *
     * @param entries how many entries lie between two snapshots
     * @return the settings
     */
    public ParticipantSettings withSnapshotEvery(int entries) {
        return new ParticipantSettings(writer, limits, entries, slot, pace);
    }
}

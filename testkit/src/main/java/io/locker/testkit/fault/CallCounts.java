package io.locker.testkit.fault;

/**
 * The numbers of calls that a client has made to its backend, including failed calls.
 *
 * @param reads the number of reads of a lock
 * @param writes the number of posts and swaps of a lock
 * @param beats the number of heartbeats
 * @param others the number of calls that open or close a session, mark it as dead, or list names
 */
public record CallCounts(long reads, long writes, long beats, long others) {

    /**
     * Returns the number of round trips for locks, which is the sum of reads and writes.
     *
     * @return the number of round trips
     */
    public long roundTrips() {
        return reads + writes;
    }

    /**
     * Returns the difference between these counts and earlier ones.
     *
     * @param before the earlier count
     * @return the difference
     */
    public CallCounts since(CallCounts before) {
        return new CallCounts(
                reads - before.reads, writes - before.writes, beats - before.beats, others - before.others);
    }
}

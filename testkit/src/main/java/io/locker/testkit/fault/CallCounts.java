package io.locker.testkit.fault;

/**
 * The numbers of calls that a client has made to its backend, including failed calls.
 *
 * @param reads looks at a lock
 * @param writes posts and swaps of a lock
 * @param beats heartbeats
 * @param others opening, closing and burying of sessions, and lists of names
 */
public record CallCounts(long reads, long writes, long beats, long others) {

    /**
     * Returns the number of round trips for locks, which is the sum of reads and writes.
     *
     * @return their number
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

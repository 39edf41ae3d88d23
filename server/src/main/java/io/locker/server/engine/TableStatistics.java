package io.locker.server.engine;

/**
 * The result of one scan of the lock table.
 *
 * @param waiters claims that wait, once for each lock that they wait for
 * @param longestQueue the most claims that wait for one lock
 * @param oldestHoldMicros the age of the oldest hold
 * @param bytes an estimate of the heap that the table takes
 */
public record TableStatistics(long waiters, int longestQueue, long oldestHoldMicros, long bytes) {
    /** The statistics of an empty table, and of a node that does not serve. */
    public static final TableStatistics EMPTY = new TableStatistics(0, 0, 0, 0);
}

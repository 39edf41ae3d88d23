package io.locker.server.engine;

/**
 * The result of one scan of the lock table.
 *
 * @param waiters the number of waiting claims, each counted once for every lock that it waits for
 * @param longestQueue the length of the longest queue of any lock
 * @param oldestHoldMicros the age of the oldest hold
 * @param bytes an estimate of the heap that the table takes
 */
public record TableStatistics(long waiters, int longestQueue, long oldestHoldMicros, long bytes) {
    /** The statistics of an empty table, and of a node that does not serve. */
    public static final TableStatistics EMPTY = new TableStatistics(0, 0, 0, 0);
}

package io.locker.server.engine;

import io.locker.api.LockName;
import io.locker.statemachine.Footprint;
import io.locker.statemachine.Grant;
import io.locker.statemachine.LockTable;
import io.locker.statemachine.LockView;
import java.util.List;

/**
 * Gathers statistics of the lock table one page at a time, so that a large table holds up no client for long.
 *
 * <p>A scrape reads the last result, and so cannot trigger a scan.
 */
final class TableStatisticsCollector {
    static final int PAGE = 5_000;

    private TableStatistics complete = TableStatistics.EMPTY;
    private TableStatistics partial = TableStatistics.EMPTY;
    private String after = "";
    private long scanned;

    /** Scans the next page, at the given table time; returns the result of the last complete scan. */
    TableStatistics advance(LockTable table, long nowMicros) {
        List<LockName> page = table.names("", after, PAGE);
        for (LockName name : page) {
            add(table.lock(name).orElseThrow(), nowMicros);
            after = name.value();
        }
        scanned += page.size();
        // The second condition ends a scan that would never catch up with newly added names.
        if (page.size() < PAGE || scanned >= table.locks().size() + PAGE) {
            long bytes = partial.bytes() + table.openSessions() * Footprint.SESSION;
            complete =
                    new TableStatistics(partial.waiters(), partial.longestQueue(), partial.oldestHoldMicros(), bytes);
            partial = TableStatistics.EMPTY;
            after = "";
            scanned = 0;
        }
        return complete;
    }

    private void add(LockView lock, long nowMicros) {
        List<Grant> grants = lock.grants();
        long oldest = partial.oldestHoldMicros();
        for (Grant grant : grants) {
            oldest = Math.max(oldest, nowMicros - grant.since());
        }
        partial = new TableStatistics(
                partial.waiters() + lock.waiting(),
                Math.max(partial.longestQueue(), lock.waiting()),
                oldest,
                partial.bytes() + Footprint.of(lock));
    }
}

package io.locker.jdbc.file;

import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.sqlite.BusyHandler;

/**
 * Waits in short steps, until the request timeout, for a database lock that another process holds.
 *
 * <p>SQLite has no queue for its lock, so the process that retries most often gets it soonest. SQLite's own handler
 * waits up to a tenth of a second between attempts, during which a hundred other transactions may run. Here the steps
 * stay close to the length of one transaction, and vary so that two waiters do not keep colliding.
 */
final class SqliteBusyHandler extends BusyHandler {
    private static final long SHORTEST_NANOS = TimeUnit.MICROSECONDS.toNanos(100);
    private static final long LONGEST_NANOS = TimeUnit.MICROSECONDS.toNanos(1_000);
    private static final int STEPS_UNTIL_LONGEST = 10;

    private long deadlineNanos;
    private boolean interrupted;

    /** Begins a call that may wait until a deadline of {@link System#nanoTime()}. */
    void begin(long deadline) {
        deadlineNanos = deadline;
        interrupted = false;
    }

    /** Ends the call, and returns whether the thread was interrupted while it waited. */
    boolean end() {
        return interrupted;
    }

    @Override
    protected int callback(int timesBefore) {
        return waitABit(timesBefore) ? 1 : 0;
    }

    /** Waits for one step; returns false if no time is left. */
    boolean waitABit(int timesBefore) {
        // A pending interrupt would end every park at once and make this a busy loop.
        interrupted |= Thread.interrupted();
        long left = deadlineNanos - System.nanoTime();
        if (left <= 0) {
            return false;
        }
        long longest = Math.min(SHORTEST_NANOS << Math.min(timesBefore, STEPS_UNTIL_LONGEST), LONGEST_NANOS);
        long step = ThreadLocalRandom.current().nextLong(SHORTEST_NANOS / 2, longest);
        LockSupport.parkNanos(this, Math.min(step, left));
        return true;
    }
}

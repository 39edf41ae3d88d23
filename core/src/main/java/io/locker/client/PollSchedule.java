package io.locker.client;

import io.locker.protocol.LockOperation;
import io.locker.spi.Capability;

/** Whether an attempt waits by polling, and how long it pauses between its tries. */
final class PollSchedule {
    private static final long FIRST_BACKOFF = 10_000_000L;

    private final LockClient client;
    private final AcquireParameters what;
    private volatile long backoff = FIRST_BACKOFF;

    PollSchedule(LockClient client, AcquireParameters what) {
        this.client = client;
        this.what = what;
    }

    /** An attempt polls because its options say so, or because the backend keeps no queue. */
    boolean isUsed() {
        boolean queues =
                what.options().waiting().isQueue() && client.capabilities().has(Capability.FIFO);
        return what.waits() && !queues && what.waitMode() != LockOperation.WaitMode.TICKET;
    }

    /** The interval that the options name; without one, twice as long each time up to that of the backend. */
    long nextDelay() {
        if (!what.options().waiting().isQueue()) {
            return what.options().waiting().interval().toNanos();
        }
        long delay = Math.min(backoff, client.capabilities().lookAgain().toNanos());
        backoff = 2 * delay;
        return delay;
    }
}

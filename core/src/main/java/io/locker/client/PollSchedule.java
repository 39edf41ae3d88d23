package io.locker.client;

import io.locker.internal.Backoff;
import io.locker.protocol.LockOperation;
import io.locker.spi.Capability;
import java.util.concurrent.atomic.AtomicInteger;

/** Whether an attempt waits by polling, and how long it pauses between its tries. */
final class PollSchedule {
    private static final long FIRST_BACKOFF = 10_000_000L;

    private final LockClient client;
    private final AcquireParameters request;
    private final AtomicInteger polls = new AtomicInteger();

    PollSchedule(LockClient client, AcquireParameters request) {
        this.client = client;
        this.request = request;
    }

    /** An attempt polls because its options say so, or because the backend keeps no queue. */
    boolean isUsed() {
        boolean queues =
                request.options().waiting().isQueue() && client.capabilities().has(Capability.FIFO);
        return request.waits() && !queues && request.waitMode() != LockOperation.WaitMode.TICKET;
    }

    /** Returns the interval from the options; without one, a delay that doubles up to the backend's interval. */
    long nextDelay() {
        if (!request.options().waiting().isQueue()) {
            return request.options().waiting().interval().toNanos();
        }
        return new Backoff(FIRST_BACKOFF, client.capabilities().lookAgain().toNanos()).delay(polls.incrementAndGet());
    }
}

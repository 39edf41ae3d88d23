package io.locker.merging;

import io.locker.spi.TimeSource;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Delays the next batch for a moment, so that callers who have just got their results can be in it. Without this, the
 * first of them to submit again would travel alone, and the others would wait for a whole round.
 *
 * <p>The delay ends once as many operations have come as were answered. It lasts a millisecond at most, and no longer
 * than half of the last round. Any thread may call {@link #submitted}; the queue's thread calls the rest.
 */
final class BatchLinger {
    private static final long LONGEST_NANOS = 1_000_000L;

    private final TimeSource time;
    private final AtomicInteger expected = new AtomicInteger();
    private volatile CompletableFuture<Boolean> allBack = new CompletableFuture<>();
    private long roundBegan;

    BatchLinger(TimeSource time) {
        this.time = time;
        roundBegan = time.nanos();
    }

    /** A caller is about to get its result. */
    void answered() {
        expected.incrementAndGet();
    }

    void submitted() {
        if (expected.getAndUpdate(count -> Math.max(0, count - 1)) == 1) {
            allBack.complete(true);
        }
    }

    /** Waits for those who were answered since the last call. The future is set first, so the last one finds it. */
    void await() {
        allBack = new CompletableFuture<>();
        long now = time.nanos();
        long delay = Math.min(LONGEST_NANOS, (now - roundBegan) / 2);
        if (delay > 0 && expected.get() > 0) {
            time.await(now + delay, allBack);
        }
        expected.set(0);
        roundBegan = time.nanos();
    }
}

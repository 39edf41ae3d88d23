package io.locker.driver;

import io.locker.spi.TimeSource;
import java.util.concurrent.CompletableFuture;

/**
 * The time by which a blocking call must return.
 *
 * <p>A thread cannot abandon a request that it has begun, and a request may take a whole request timeout. So the
 * caller's thread begins requests only while nine tenths of that timeout remain. Later requests run on the client's
 * threads, while the caller waits until the deadline.
 */
public final class CallDeadline {

    private final TimeSource time;
    private final long at;
    private final long sendsUntil;

    /** Creates the deadline that is one request timeout after {@code start}. */
    CallDeadline(TimeSource time, long start, long requestTimeout) {
        this.time = time;
        at = start + requestTimeout;
        sendsUntil = start + requestTimeout / 10;
    }

    /** Returns the deadline on the client's clock. */
    public long at() {
        return at;
    }

    public boolean hasPassed() {
        return time.nanos() - at >= 0;
    }

    /** Returns whether the caller's thread must leave further requests to the client's threads. */
    public boolean isTooLateToSend() {
        return time.nanos() - sendsUntil > 0;
    }

    /** Waits uninterruptibly for a future, and returns false if the deadline passes first. */
    public boolean await(CompletableFuture<?> future) {
        return time.await(at, future);
    }
}

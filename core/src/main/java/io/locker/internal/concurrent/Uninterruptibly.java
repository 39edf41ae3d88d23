package io.locker.internal.concurrent;

import io.locker.spi.TimeSource;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Waits in spite of interrupts, for callers that cannot abandon a request. An interrupt that is pending or arrives
 * during the wait is restored afterwards, also if the wait throws.
 */
public final class Uninterruptibly {
    private Uninterruptibly() {}

    /** A wait that can be repeated after an interrupt. */
    @FunctionalInterface
    public interface TimedWait<T extends @Nullable Object> {
        /** Waits for at most the given number of nanoseconds, which may be zero. */
        T await(long nanos) throws InterruptedException;
    }

    /** Pauses the calling thread until the given time of a clock. */
    public static void pauseUntil(TimeSource time, long atNanos) {
        time.await(atNanos, new CompletableFuture<>());
    }

    /** Pauses the calling thread for the given number of nanoseconds of a clock. */
    public static void pause(TimeSource time, long nanos) {
        pauseUntil(time, time.nanos() + nanos);
    }

    /** Waits until a deadline of {@link System#nanoTime()}, and returns the result of the wait. */
    public static <T extends @Nullable Object> T until(long deadline, TimedWait<T> wait) {
        return until(TimeSource.system(), deadline, wait);
    }

    /** Waits until a deadline on the given clock. The wait runs at least once, even if the deadline has passed. */
    public static <T extends @Nullable Object> T until(TimeSource time, long deadline, TimedWait<T> wait) {
        boolean interrupted = false;
        try {
            while (true) {
                try {
                    return wait.await(Math.max(0, deadline - time.nanos()));
                } catch (InterruptedException e) {
                    interrupted = true;
                }
            }
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }
}

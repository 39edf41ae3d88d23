package io.locker.spi;

import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;

/**
 * A monotonic clock with timers. A client bases its decisions on no other clock.
 *
 * <p>Tests can supply a clock that advances only on request. Implementations must be thread-safe.
 */
public interface TimeSource {

    /**
     * Returns the time in nanoseconds since some fixed moment. Never goes backwards; compare by subtraction.
     *
     * @return the time
     */
    long nanos();

    /**
     * Returns whether this clock advances by itself. Only then does a client keep locks, because it gives them back by
     * a timer. A client takes all its timers from such a clock. With any other clock, its threads use the system's for
     * their brief waits for each other, which decide nothing about a lease or a timeout.
     *
     * @return false unless overridden
     */
    default boolean followsRealTime() {
        return false;
    }

    /**
     * Schedules a task to run once, no earlier than the given time.
     *
     * @param atNanos the time on this clock; if it has passed, the task is due immediately
     * @param task the task, which runs on a thread of the time source; it must be short, do no I/O and not throw
     * @return a handle that cancels the task if it has not begun; cancelling twice does nothing
     */
    Timer at(long atNanos, Runnable task);

    /**
     * Waits until a future completes, normally or not, or until a deadline. An interrupt does not end the wait, because
     * a request in flight cannot be recalled; the interrupt status is preserved.
     *
     * @param atNanos the deadline on this clock
     * @param done the future to wait for
     * @return false if the future is not complete by the deadline
     */
    default boolean await(long atNanos, CompletableFuture<?> done) {
        Objects.requireNonNull(done, "done");
        if (done.isDone() || nanos() - atNanos >= 0) {
            return done.isDone();
        }
        CompletableFuture<Boolean> either = new CompletableFuture<>();
        CompletableFuture<?> _ = done.whenComplete((result, failure) -> either.complete(true));
        Timer timer = at(atNanos, () -> either.complete(false));
        try {
            return either.join();
        } finally {
            timer.cancel();
        }
    }

    /**
     * Acquires an in-process lock, waiting on the system clock. An interrupt does not end the wait; the interrupt
     * status is preserved.
     *
     * @param atNanos the deadline on this clock
     * @param lock the lock
     * @return false if the lock was not acquired by the deadline
     */
    default boolean take(long atNanos, Lock lock) {
        Objects.requireNonNull(lock, "lock");
        if (lock.tryLock()) {
            return true;
        }
        boolean interrupted = false;
        try {
            while (true) {
                try {
                    return lock.tryLock(Math.max(0, atNanos - nanos()), TimeUnit.NANOSECONDS);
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

    /**
     * Returns the system time source: {@link System#nanoTime()}, with one daemon thread for all timers of the process.
     *
     * @return the shared instance
     */
    static TimeSource system() {
        return SystemTime.INSTANCE;
    }

    /** A scheduled task. */
    interface Timer {

        /** Cancels the task if it has not started. */
        void cancel();
    }
}

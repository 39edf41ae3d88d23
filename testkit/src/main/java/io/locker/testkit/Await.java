package io.locker.testkit;

import io.locker.api.Hold;
import io.locker.api.Loss;
import io.locker.spi.TimeSource;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Utilities for waiting in tests, always for a condition and always with a timeout. Time during which the machine was
 * {@linkplain PauseMeter paused} does not count toward a timeout.
 */
public final class Await {
    /** The timeout for an event that should occur soon, even on a busy machine. */
    public static final Duration SOON = Duration.ofSeconds(20);

    /** The default timeout, which is long enough for several JVMs to start on an overloaded machine. */
    public static final Duration EVENTUALLY = Duration.ofMinutes(1);

    /** A condition may be a question to a server, so whoever waits for long asks less often. */
    private static final long FIRST_LOOK_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

    private static final long SELDOM_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

    private static final long WATCH_NANOS = TimeUnit.MILLISECONDS.toNanos(4);

    /** Thrown when a wait times out, as distinct from a failed check. */
    public static final class OutOfTime extends AssertionError {
        private static final long serialVersionUID = 1L;

        /**
         * Creates an error with the given message and cause.
         *
         * @param message the detail message: a sentence followed by key=value fields
         * @param cause the underlying cause, or null
         */
        public OutOfTime(String message, @Nullable Throwable cause) {
            super(message, cause);
        }
    }

    private Await() {}

    /**
     * Waits until a condition holds.
     *
     * @param atMost the timeout, after which the test fails
     * @param what a description of the condition, for the failure message
     * @param condition the condition to wait for
     * @throws OutOfTime if the condition does not hold within the timeout
     */
    public static void until(Duration atMost, String what, BooleanSupplier condition) {
        long begin = System.nanoTime();
        long pause = FIRST_LOOK_NANOS;
        while (!condition.getAsBoolean()) {
            if (left(begin, atMost) < 0) {
                throw new OutOfTime("Timed out waiting for a condition. awaited=" + what + " atMost=" + atMost, null);
            }
            LockSupport.parkNanos(pause);
            pause = Math.min(SELDOM_NANOS, pause + pause / 4);
        }
    }

    /** What is left of a time, in nanoseconds; below zero once it is over. */
    private static long left(long begin, Duration atMost) {
        long left = begin + atMost.toNanos() - System.nanoTime();
        return left < 0 ? left + PauseMeter.since(begin).toNanos() : left;
    }

    /**
     * Waits up to {@link #EVENTUALLY} until a condition holds.
     *
     * @param what a description of the condition, for the failure message
     * @param condition the condition to wait for
     * @throws OutOfTime if the condition does not hold within the timeout
     */
    public static void until(String what, BooleanSupplier condition) {
        until(EVENTUALLY, what, condition);
    }

    /**
     * Asserts that a condition holds throughout the given period. On return, the period has also elapsed on
     * {@link PauseFreeTime}.
     *
     * @param during the length of the period
     * @param what a description of the condition, for the failure message
     * @param condition the condition that must remain true
     */
    public static void always(Duration during, String what, BooleanSupplier condition) {
        TimeSource clock = PauseFreeTime.INSTANCE;
        long begin = clock.nanos();
        do {
            if (!condition.getAsBoolean()) {
                throw new AssertionError("A condition that must stay true became false. what=" + what + " after="
                        + Duration.ofNanos(clock.nanos() - begin).toMillis() + "ms");
            }
            LockSupport.parkNanos(WATCH_NANOS);
        } while (clock.nanos() - begin < during.toNanos());
    }

    /**
     * Asserts that a hold stays valid throughout the given period. If the hold is lost because this process or the
     * backend was paused and no heartbeat succeeded in time, this method throws {@link OutOfTime}; any other loss is an
     * ordinary failure. Use it only in tests that inject no fault.
     *
     * @param during the length of the period
     * @param hold the hold, which must not be released during the period
     * @throws OutOfTime if the hold is lost because no heartbeat was answered in time
     */
    public static void staysValid(Duration during, Hold hold) {
        try {
            always(during, "the hold is valid", hold::isValid);
        } catch (AssertionError invalid) {
            Loss loss = loss(hold);
            if (loss.reason() == Loss.Reason.BACKEND_DOWN) {
                throw new OutOfTime("No heartbeat was answered in time. loss=" + loss, invalid);
            }
            throw invalid;
        }
    }

    /**
     * Waits for the loss of a hold, in a test that does not stop the holder.
     *
     * @param hold the hold
     * @return the loss
     * @throws OutOfTime if the hold is not lost in time, or is lost because this process was paused
     */
    public static Loss loss(Hold hold) {
        until("the loss is reported", hold.lost()::isDone);
        Loss loss = hold.lost().join();
        if (loss.reason() == Loss.Reason.PAUSED) {
            throw new OutOfTime("The test process was paused. loss=" + loss, null);
        }
        return loss;
    }

    /**
     * Waits until a hold expires at its own time limit.
     *
     * @param hold the hold
     * @return the loss
     * @throws OutOfTime if the hold is not lost in time, or its session ends first because a heartbeat was late
     */
    public static Loss expiry(Hold hold) {
        Loss loss = loss(hold);
        if (loss.reason() == Loss.Reason.BACKEND_DOWN) {
            throw new OutOfTime("No heartbeat was answered in time. loss=" + loss, null);
        }
        return loss;
    }

    /**
     * Asserts that an operation has not exceeded a time limit. Choose a limit that is exceeded only if the machine is
     * paused.
     *
     * @param begin the start time of the operation, from {@link System#nanoTime}
     * @param atMost the time limit
     * @param what a description of the operation, for the failure message
     * @return the time that the operation took
     * @throws OutOfTime if the operation exceeded the limit
     */
    public static Duration inTime(long begin, Duration atMost, String what) {
        Duration took = Duration.ofNanos(System.nanoTime() - begin);
        if (left(begin, atMost) < 0) {
            throw new OutOfTime(
                    "The operation took too long. what=" + what + " took=" + took.toMillis() + "ms atMost=" + atMost,
                    null);
        }
        return took;
    }

    /**
     * Asserts that a lease cannot have expired yet. Unlike {@link #inTime}, this method counts the time during which
     * the machine was paused, as the lease does.
     *
     * @param begin the time at which the last renewal was sent, from {@link System#nanoTime}
     * @param lease the duration of the lease
     * @param what a description of the timed activity, for the failure message
     * @throws OutOfTime if the lease may have expired
     */
    public static void withinLease(long begin, Duration lease, String what) {
        withinLease(TimeSource.system(), begin, lease, what);
    }

    /**
     * Asserts that a lease cannot have expired yet on the given clock.
     *
     * @param clock the clock that measures the lease
     * @param begin the time at which the last renewal was sent, on that clock
     * @param lease the duration of the lease
     * @param what a description of the timed activity, for the failure message
     * @throws OutOfTime if the lease may have expired
     */
    public static void withinLease(TimeSource clock, long begin, Duration lease, String what) {
        Duration took = Duration.ofNanos(clock.nanos() - begin);
        if (took.compareTo(lease) >= 0) {
            throw new OutOfTime(
                    "The lease may have expired. what=" + what + " took=" + took.toMillis() + "ms lease=" + lease,
                    null);
        }
    }

    /**
     * Sleeps for a period that is part of the test scenario, such as the length of a pause. Do not use this method to
     * wait for a condition.
     *
     * @param time the time to sleep
     */
    public static void letPass(Duration time) {
        long end = System.nanoTime() + time.toNanos();
        for (long left = time.toNanos(); left > 0; left = end - System.nanoTime()) {
            LockSupport.parkNanos(left);
        }
    }

    /**
     * Waits for the result of a future.
     *
     * @param future the future to wait for
     * @param atMost the timeout, after which the test fails
     * @param <T> the type of the result
     * @return the result
     * @throws ExecutionException if the future completes exceptionally
     * @throws OutOfTime if the future does not complete within the timeout
     */
    public static <T> T get(Future<T> future, Duration atMost) throws ExecutionException {
        long begin = System.nanoTime();
        while (true) {
            try {
                return future.get(Math.max(0, left(begin, atMost)), TimeUnit.NANOSECONDS);
            } catch (TimeoutException e) {
                if (left(begin, atMost) <= 0) {
                    throw new OutOfTime("Timed out waiting for a future. atMost=" + atMost, e);
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new AssertionError("The test was interrupted while waiting.", e);
            }
        }
    }

    /**
     * Waits up to {@link #EVENTUALLY} for the result of a future.
     *
     * @param future the future to wait for
     * @param <T> the type of the result
     * @return the result
     * @throws ExecutionException if the future completes exceptionally
     * @throws OutOfTime if the future does not complete within the timeout
     */
    public static <T> T get(Future<T> future) throws ExecutionException {
        return get(future, EVENTUALLY);
    }
}

package io.locker.internal.failure;

import io.locker.api.LockException;
import io.locker.internal.concurrent.Uninterruptibly;
import io.locker.spi.TimeSource;
import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One of the first calls of a JVM, which is repeated if it times out during a {@link SlowStart}. Loaded classes stay
 * loaded, so each attempt gets further. No timeout or lease is extended. This class is thread-safe.
 */
public final class ColdCall {
    /** Drivers and servers have timers of their own, so half a request timeout counts as one, within these bounds. */
    private static final long MIN_TIMEOUT = 500_000_000L;

    private static final long MAX_TIMEOUT = 2_500_000_000L;

    /** For so long after a timeout, attempts can fail at once because the driver backs off. */
    private static final long BACKOFF = 10_000_000_000L;

    private static final long PAUSE = 250_000_000L;

    private final SlowStart.Phase phase;
    private final TimeSource time;
    private final Executor logs;
    private final long timesOutAfter;
    private final boolean hasShortTimeout;
    private volatile long attemptStart;
    private volatile long backoffEnd;

    ColdCall(SlowStart.Phase phase, TimeSource time, Duration timeout, Executor logs) {
        this.phase = phase;
        this.time = time;
        this.logs = logs;
        timesOutAfter = Math.clamp(timeout.toNanos() / 2, MIN_TIMEOUT, MAX_TIMEOUT);
        hasShortTimeout = timeout.toNanos() / 2 < MAX_TIMEOUT;
        attemptStart = time.nanos();
        backoffEnd = attemptStart;
    }

    /** Makes a call that is safe to repeat; only once if it is not cold, or if the thread is interrupted. */
    public static <T> T run(@Nullable ColdCall call, Supplier<T> attempt) {
        while (true) {
            try {
                return attempt.get();
            } catch (LockException e) {
                if (call == null || Thread.currentThread().isInterrupted() || !call.isRepeatedAfter(e)) {
                    throw e;
                }
                Uninterruptibly.pauseUntil(call.time, call.nextAttempt());
            }
        }
    }

    /** Returns whether the failure that has just ended an attempt deserves another. */
    public boolean isRepeatedAfter(RuntimeException failure) {
        long now = time.nanos();
        if (now - attemptStart >= timesOutAfter) {
            backoffEnd = now + BACKOFF;
        }
        return RetryPolicy.mayPass(failure) && backoffEnd - now > 0 && phase.extend(failure, hasShortTimeout, logs);
    }

    /** Plans another attempt, and returns the time at which it begins. */
    public long nextAttempt() {
        attemptStart = time.nanos() + PAUSE;
        return attemptStart;
    }
}

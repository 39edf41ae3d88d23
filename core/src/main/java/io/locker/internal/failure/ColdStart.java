package io.locker.internal.failure;

import io.locker.api.LockException;
import io.locker.internal.concurrent.Uninterruptibly;
import io.locker.internal.failure.ClassLoadingMeter.Reading;
import io.locker.spi.BackendProvider.OpenRequest;
import io.locker.spi.TimeSource;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether one of a client's first calls has failed because the JVM is still starting, and so deserves another
 * attempt. With little processor time, loading a driver outlasts the timers of the client, the driver and the server.
 * Loaded classes stay loaded, so each attempt gets further. No timeout or lease is extended.
 *
 * <p>The start explains a transient failure in three cases:
 *
 * <ul>
 *   <li>The attempt was long enough to time out, and the JVM was loading classes for half of its last timeout. A JVM
 *       that waits for a silent server loads none, however busy the program is.
 *   <li>The JVM has recently been loading classes for seconds. An attempt can then fail at once because the driver is
 *       backing off from the previous one.
 *   <li>The JVM has proved slow, perhaps while it opened the backend, and the call has a spare attempt left. The first
 *       handshakes of such a JVM can time out without loading a class, because their code is not yet compiled.
 * </ul>
 *
 * <p>This class is thread-safe.
 */
public final class ColdStart implements AutoCloseable {
    /** Ends the call of a program that never stops loading classes. */
    private static final long LIMIT = 300_000_000_000L;

    /** A shorter period has too few samples. */
    private static final long MIN_WINDOW = 1_000_000_000L;

    /** Drivers and servers have timers that a long request timeout does not lengthen. */
    private static final long MAX_WINDOW = 5_000_000_000L;

    private static final int SPARE_ATTEMPTS = 2;
    private static final long RECENT_LOADING = 3_000_000_000L;
    private static final long MIN_ATTEMPT_INTERVAL = 250_000_000L;

    private final ClassLoadingMeter meter;
    private final long window;
    private final long start;
    private final AtomicBoolean closed = new AtomicBoolean();
    private final AtomicInteger spareAttempts = new AtomicInteger(SPARE_ATTEMPTS);
    private volatile long attemptStart;

    /**
     * Begins to watch a call.
     *
     * @param meter the meter, which the calls of a client share
     * @param timeout the shortest time limit that the call must meet
     */
    public ColdStart(ClassLoadingMeter meter, Duration timeout) {
        this.meter = meter;
        window = Math.max(MIN_WINDOW, Math.min(MAX_WINDOW, timeout.toNanos()));
        start = meter.time().nanos();
        attemptStart = start;
        meter.watch(window / 5);
    }

    /** Opens a backend with an opener that leaves nothing behind if it fails. */
    public static <T> T open(OpenRequest request, Function<OpenRequest, T> opener) {
        return open(request.time(), request.requestTimeout(), () -> opener.apply(request));
    }

    /** Opens a backend that uses the system's clock. */
    public static <T> T open(Duration requestTimeout, Supplier<T> opener) {
        return open(TimeSource.system(), requestTimeout, opener);
    }

    private static <T> T open(TimeSource time, Duration timeout, Supplier<T> opener) {
        ClassLoadingMeter meter = ClassLoadingMeter.on(time);
        T backend = call(meter, timeout, opener);
        if (meter != null && meter.isSlow()) {
            SlowOpenings.add(backend);
        }
        return backend;
    }

    /** Makes a call that is safe to repeat; only once if the meter is null or the thread is interrupted. */
    public static <T> T call(@Nullable ClassLoadingMeter meter, Duration timeout, Supplier<T> attempt) {
        if (meter == null) {
            return attempt.get();
        }
        try (ColdStart cold = new ColdStart(meter, timeout)) {
            while (true) {
                try {
                    return attempt.get();
                } catch (LockException e) {
                    if (Thread.currentThread().isInterrupted() || !cold.explains(e)) {
                        throw e;
                    }
                    Uninterruptibly.pauseUntil(meter.time(), cold.nextAttempt());
                }
            }
        }
    }

    /** Returns whether the JVM's start explains the failure that has just ended an attempt. Call it once for each. */
    public boolean explains(RuntimeException failure) {
        long now = meter.time().nanos();
        if (closed.get() || now - start >= LIMIT || !RetryPolicy.mayPass(failure)) {
            return false;
        }
        long attempt = now - attemptStart;
        // If nothing was observed, the JVM was too slow even to start the meter.
        Reading end = meter.last(Math.min(attempt, window));
        return (attempt >= window / 2 && end.loading() >= end.observed() / 2)
                || meter.last(Math.min(now - start, ClassLoadingMeter.MEMORY)).loading() >= RECENT_LOADING
                || (meter.isSlow() && spareAttempts.getAndDecrement() > 0);
    }

    /** Plans another attempt, and returns the time at which it begins. */
    public long nextAttempt() {
        long now = meter.time().nanos();
        long next = now + Math.max(0, attemptStart + MIN_ATTEMPT_INTERVAL - now);
        attemptStart = next;
        return next;
    }

    /** Stops watching, after which the start explains no failure. A second call does nothing. */
    @Override
    public void close() {
        if (closed.compareAndSet(false, true)) {
            meter.unwatch();
        }
    }
}

package io.locker.versioned;

import io.locker.api.BackendUnavailableException;
import io.locker.internal.concurrent.Uninterruptibly;
import io.locker.internal.failure.Backoff;
import io.locker.spi.BackendProvider.OpenRequest;
import io.locker.spi.TimeSource;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/** Decides when a request may start. It bounds the requests in progress, and keeps their pauses. Thread-safe. */
final class Lane {
    /** One wrong header must not stop a client for hours. */
    private static final Duration MAX_PAUSE = Duration.ofSeconds(30);

    private static final Backoff RETRIES = Backoff.ofMillis(50, 1_000);

    private final TimeSource time;
    private final String fields;
    private final Semaphore places;
    private final AtomicLong pausedUntil;
    private final Map<Thread, CompletableFuture<?>> waits = new ConcurrentHashMap<>();

    /** Shared by all callers, so that new calls do not restart the back-off from a throttled server. */
    private final AtomicInteger failures = new AtomicInteger();

    private volatile boolean closed;

    Lane(OpenRequest request, int size) {
        if (size < 1) {
            throw new IllegalArgumentException("The number of concurrent requests must be positive. found=" + size);
        }
        time = request.time();
        fields = "address=" + request.uri();
        places = new Semaphore(size, true);
        pausedUntil = new AtomicLong(time.nanos());
    }

    /**
     * Takes a place, but not in the last quarter of the caller's time. In a long queue, each request would otherwise
     * start just in time to end with an unknown outcome.
     */
    void enter(long deadline) {
        long latest = deadline - (deadline - time.nanos()) / 4;
        if (!Uninterruptibly.until(time, latest, nanos -> places.tryAcquire(nanos, TimeUnit.NANOSECONDS))) {
            throw new BackendUnavailableException(
                    "Earlier requests of this client still wait for the store, and use all its connections. " + fields,
                    null);
        }
        for (long end = pausedUntil.get(); !closed && end - time.nanos() > 0; end = pausedUntil.get()) {
            if (end - deadline >= 0) {
                leave();
                throw new BackendUnavailableException(
                        "The store is overloaded or unreachable, and the client pauses its requests. " + fields, null);
            }
            await(end, new CompletableFuture<>());
        }
    }

    void leave() {
        places.release();
    }

    void pause(Duration length) {
        if (!length.isNegative()) {
            long end = time.nanos() + (length.compareTo(MAX_PAUSE) < 0 ? length : MAX_PAUSE).toNanos();
            pausedUntil.updateAndGet(old -> old - end > 0 ? old : end);
        }
    }

    /** Waits before a retry. Returns false at once if the retry would get too little time. */
    boolean backOff(long deadline, int attempts) {
        long delay = RETRIES.delay(Math.max(attempts, failures.incrementAndGet()));
        long pause = delay / 2 + ThreadLocalRandom.current().nextLong(delay / 2);
        if (deadline - time.nanos() < 2 * pause || pausedUntil.get() - deadline >= 0) {
            return false;
        }
        await(time.nanos() + pause, new CompletableFuture<>());
        return true;
    }

    void succeeded() {
        failures.set(0);
    }

    /** Waits for a future, and cancels it if the deadline passes or the lane closes first. */
    void await(long deadline, CompletableFuture<?> future) {
        waits.put(Thread.currentThread(), future);
        if (closed || !time.await(deadline, future)) {
            future.cancel(false);
        }
        waits.remove(Thread.currentThread());
    }

    /** Ends all waits. Each queued caller finds the runner closed, and passes the extra place on. */
    void close() {
        closed = true;
        waits.values().forEach(future -> future.cancel(false));
        leave();
    }
}

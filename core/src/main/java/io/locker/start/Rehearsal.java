package io.locker.start;

import io.locker.api.LockMode;
import io.locker.api.LockName;
import io.locker.client.LockClient;
import io.locker.driver.ClientSettings;
import io.locker.memory.MemoryBackendProvider;
import io.locker.spi.BackendProvider.OpenRequest;
import io.locker.spi.BackendUri;
import io.locker.spi.StoreBackend;
import io.locker.spi.TimeSource;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Loads the code of an acquire by taking a lock in memory, which no server can delay. This class is thread-safe.
 *
 * <p>This happens before any timeout starts. Locker cannot preload a driver in that way, because a driver needs a
 * server. A list of the driver's classes to load would fit only one version of the driver.
 */
final class Rehearsal {
    private static final Duration AMPLE = Duration.ofMinutes(10);

    /** About the processor time of a rehearsal without a class cache. */
    private static final Duration UNCACHED = Duration.ofMillis(300);

    /** The step in which Linux reports processor time. */
    private static final Duration STEP = Duration.ofMillis(10);

    /** The longest run counts, because one that has joined it finds most of the work done. */
    private static final AtomicLong NANOS = new AtomicLong();

    private Rehearsal() {}

    /** Runs the rehearsal unless one has ended, and returns how many nanoseconds it took. */
    static long nanos() {
        if (NANOS.get() == 0) {
            TimeSource time = TimeSource.system();
            Optional<Duration> usedBefore = processorTime();
            long start = time.nanos();
            StoreBackend store = (StoreBackend)
                    new MemoryBackendProvider().open(new OpenRequest(BackendUri.parse("memory:"), AMPLE, time));
            try (LockClient client = new LockClient(store, new ClientSettings(AMPLE, AMPLE, "locker", time, false))) {
                client.lock(new LockName("rehearsal"), LockMode.EXCLUSIVE)
                        .tryAcquire()
                        .orElseThrow()
                        .close();
            }
            long elapsed = time.nanos() - start;
            Duration used =
                    processorTime().flatMap(now -> usedBefore.map(now::minus)).orElse(UNCACHED);
            NANOS.accumulateAndGet(withoutCache(elapsed, used), Math::max);
        }
        return NANOS.get();
    }

    /**
     * Returns how long the rehearsal would have taken at the same pace without a class cache, which shortens it but not
     * a TLS handshake. The processor time of other threads can only lower the result, and never below the real time.
     */
    static long withoutCache(long elapsedNanos, Duration used) {
        double part = (double) Math.max(used.toNanos(), STEP.toNanos()) / UNCACHED.toNanos();
        return Math.round(elapsedNanos / Math.min(1, part));
    }

    private static Optional<Duration> processorTime() {
        try {
            return ProcessHandle.current().info().totalCpuDuration();
        } catch (UnsupportedOperationException unknown) {
            return Optional.empty();
        }
    }
}

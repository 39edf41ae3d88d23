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
import java.util.concurrent.atomic.AtomicLong;

/** Loads the code of an acquire by taking a lock in memory, which no server can delay. This class is thread-safe. */
final class Rehearsal {
    private static final Duration AMPLE = Duration.ofMinutes(10);

    /** The longest run counts, because one that has joined it finds most of the work done. */
    private static final AtomicLong NANOS = new AtomicLong();

    private Rehearsal() {}

    /** Runs the rehearsal unless one has ended, and returns how many nanoseconds it took. */
    static long nanos() {
        if (NANOS.get() == 0) {
            TimeSource time = TimeSource.system();
            long start = time.nanos();
            StoreBackend store = (StoreBackend)
                    new MemoryBackendProvider().open(new OpenRequest(BackendUri.parse("memory:"), AMPLE, time));
            try (LockClient client = new LockClient(store, new ClientSettings(AMPLE, AMPLE, "locker", time, false))) {
                client.lock(new LockName("rehearsal"), LockMode.EXCLUSIVE)
                        .tryAcquire()
                        .orElseThrow()
                        .close();
            }
            NANOS.accumulateAndGet(time.nanos() - start, Math::max);
        }
        return NANOS.get();
    }
}

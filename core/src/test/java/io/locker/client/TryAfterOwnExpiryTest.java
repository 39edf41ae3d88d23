package io.locker.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.api.DistributedLock;
import io.locker.api.Hold;
import io.locker.api.LockMode;
import io.locker.api.LockName;
import io.locker.memory.MemoryBackendProvider;
import io.locker.spi.BackendProvider.OpenRequest;
import io.locker.spi.BackendUri;
import io.locker.spi.StoreBackend;
import io.locker.spi.TimeSource;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a client's lost session held is not in the way of its next session. */
final class TryAfterOwnExpiryTest {
    private static final Duration LEASE = Duration.ofSeconds(1_000);

    /** The first time lies between the client's deadline and the store's. */
    @ParameterizedTest
    @ValueSource(ints = {999, 2_000})
    void aTryGetsTheLockBeforeTheOldSessionIsClearedAway(int seconds) throws Exception {
        AtomicLong now = new AtomicLong(1);
        TimeSource withoutTimers = new TimeSource() {
            @Override
            public long nanos() {
                return now.get();
            }

            @Override
            public TimeSource.Timer at(long atNanos, Runnable task) {
                return () -> {};
            }
        };
        StoreBackend store = (StoreBackend)
                new MemoryBackendProvider().open(new OpenRequest(BackendUri.parse("memory:"), LEASE, withoutTimers));
        CompletableFuture<Boolean> tried = new CompletableFuture<>();
        try (LockClient client =
                new LockClient(store, new LockClient.Settings(LEASE, LEASE, "test", withoutTimers, false))) {
            DistributedLock lock = client.lock(new LockName("orders"), LockMode.EXCLUSIVE);
            Hold old = lock.acquire();
            client.threads().heartbeat(tried::join);
            now.addAndGet(TimeUnit.SECONDS.toNanos(seconds));
            assertThat(old.isValid()).isFalse();

            try (Hold next = lock.tryAcquire().orElseThrow()) {
                assertThat(next.token().value()).isGreaterThan(old.token().value());
            }
        } finally {
            tried.complete(true);
        }
    }
}

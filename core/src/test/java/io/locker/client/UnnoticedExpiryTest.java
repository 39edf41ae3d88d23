package io.locker.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.api.DistributedLock;
import io.locker.api.Hold;
import io.locker.api.LockMode;
import io.locker.api.LockName;
import io.locker.api.Loss;
import io.locker.api.Release;
import io.locker.driver.ClientSettings;
import io.locker.memory.MemoryBackendProvider;
import io.locker.spi.BackendProvider.OpenRequest;
import io.locker.spi.BackendUri;
import io.locker.spi.StoreBackend;
import io.locker.spi.TimeSource;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Calls that come after the end of a lease, and before any thread of the client has noticed it. */
final class UnnoticedExpiryTest {
    private static final Duration LEASE = Duration.ofSeconds(1_000);

    private final AtomicLong now = new AtomicLong(1);
    private final TimeSource withoutTimers = new TimeSource() {
        @Override
        public long nanos() {
            return now.get();
        }

        @Override
        public TimeSource.Timer at(long atNanos, Runnable task) {
            return () -> {};
        }
    };
    private final StoreBackend store = (StoreBackend)
            new MemoryBackendProvider().open(new OpenRequest(BackendUri.parse("memory:"), LEASE, withoutTimers));
    private final LockClient client =
            new LockClient(store, new ClientSettings(LEASE, LEASE, "test", withoutTimers, false));
    private final DistributedLock lock = client.lock(new LockName("orders"), LockMode.EXCLUSIVE);

    @AfterEach
    void close() {
        client.close();
    }

    private void pause(int seconds) {
        client.context().threads().close(); // so that none of them notices
        now.addAndGet(TimeUnit.SECONDS.toNanos(seconds));
    }

    @ParameterizedTest
    @ValueSource(ints = {999, 2_000})
    void aTryGetsTheLockBeforeTheOldSessionIsClearedAway(int seconds) throws Exception {
        Hold old = lock.acquire();
        pause(seconds);

        assertThat(old.isValid()).isFalse();
        try (Hold next = lock.tryAcquire().orElseThrow()) {
            assertThat(next.token().value()).isGreaterThan(old.token().value());
        }
    }

    @Test
    void aReleaseAfterALongPauseReportsTheHoldAsLost() throws Exception {
        Hold hold = lock.acquire();
        pause(2_000);

        assertThat(hold.release()).isEqualTo(Release.ALREADY_LOST);
        assertThat(hold.lost().get(1, TimeUnit.MINUTES).reason()).isEqualTo(Loss.Reason.PAUSED);
    }
}

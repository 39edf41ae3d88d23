package io.locker.versioned;

import static io.locker.api.AcquireOptions.within;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.locker.Locker;
import io.locker.api.Hold;
import io.locker.spi.Capability;
import io.locker.spi.ChangeFeed;
import io.locker.spi.StoreBackend;
import io.locker.spi.TimeSource;
import io.locker.spi.VersionedStore;
import io.locker.testkit.Await;
import io.locker.testkit.ForwardingVersionedStore;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** A change feed that declares itself late, and whose notifications do not arrive during the test. */
final class LateFeedTest {
    private final VersionedScene scene = new VersionedScene();

    private final VersionedStore late = new ForwardingVersionedStore(scene.connect()) {
        @Override
        public Optional<ChangeFeed> changeFeed() {
            return Optional.of(new ChangeFeed() {
                @Override
                public Subscription subscribe(String subscriber, Listener listener) {
                    return () -> {};
                }

                @Override
                public boolean isLate() {
                    return true;
                }
            });
        }
    };

    private int trials;

    @Test
    void theBackendKeepsPushButAsksForPollsAsWithoutAFeed() {
        try (StoreBackend backend = scene.open(late);
                StoreBackend polled = scene.open()) {
            assertThat(backend.capabilities().has(Capability.PUSH)).isTrue();
            assertThat(backend.capabilities().without(Capability.PUSH)).isEqualTo(polled.capabilities());
        }
    }

    /** On a busy machine, the clock can advance before the waiter has set its timer. So one of the trials must pass. */
    @Test
    void aNewWaiterPollsSoonerThanAtTheUsualInterval() {
        try (Locker holder = scene.locker();
                Locker waiter = scene.locker(late)) {
            Await.until("a grant after 50 ms", () -> isGrantedSoon(holder, waiter, "lock" + ++trials));
        }
    }

    private boolean isGrantedSoon(Locker holder, Locker waiter, String name) {
        Hold first = holder.lock(name).tryAcquire().orElseThrow();
        CompletableFuture<Hold> second = waiter.lock(name).acquireAsync(within(Duration.ofHours(1)));
        Await.until("a waiter", () -> !holder.lock(name).inspect().waiters().isEmpty());
        Await.letPass(Duration.ofMillis(50));
        first.close();
        scene.time.advance(Duration.ofMillis(50));
        return TimeSource.system().await(TimeSource.system().nanos() + SECONDS.toNanos(1), second);
    }
}

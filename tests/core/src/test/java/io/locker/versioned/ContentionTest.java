package io.locker.versioned;

import static io.locker.versioned.VersionedScene.NAME;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.api.BackendUnavailableException;
import io.locker.spi.BackendProvider.OpenRequest;
import io.locker.spi.StoreBackend;
import io.locker.spi.Swap;
import io.locker.spi.TimeSource;
import io.locker.testkit.Await;
import io.locker.testkit.ForwardingVersionedStore;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** How a knock ends, and that the rules for busy locks cost nothing where they are of no use. */
final class ContentionTest {
    private static final Duration WRITE_TIME = Duration.ofMillis(150);
    private static final Duration A_MOMENT = Duration.ofMillis(50);

    private final VersionedScene scene = new VersionedScene();
    private final StoreBackend near = scene.open();
    private final PausingTime time = new PausingTime();
    private Duration readTime = Duration.ZERO;
    private final StoreBackend distant = CallerThreadBackend.open(
            new DistantStore(), new OpenRequest(scene.request.uri(), Duration.ofSeconds(5), time));
    private Runnable beforeDistantWrite = () -> VersionedScene.write(near, NAME, "near");
    private int knockReads;

    /** Lets the distant client lose until it knocks. */
    private void knock() {
        VersionedScene.write(near, NAME, "near");
        for (int swaps = 0; swaps < 10 && !hasKnock(); swaps++) {
            assertThat(swap()).isFalse();
        }
        assertThat(hasKnock()).isTrue();
    }

    /** The clean-up runs on a thread of its own, which may set a timer that is already due. */
    private void awaitEndOfKnock() {
        Await.until("the knock is gone", () -> {
            scene.time.advance(Duration.ZERO);
            return !hasKnock();
        });
    }

    @Test
    void aKnockEndsIfARefusedSwapIsNotRepeated() {
        knock();
        scene.time.advance(A_MOMENT);

        awaitEndOfKnock();
    }

    @Test
    void aKnockEndsAfterAFailedCall() {
        knock();
        beforeDistantWrite = () -> {
            throw BackendUnavailableException.lasting("Refused.", null);
        };

        assertThatThrownBy(() -> distant.post(NAME, List.of("request"), Set.of()))
                .hasMessage("Refused.");
        scene.time.advance(A_MOMENT);

        awaitEndOfKnock();
    }

    @Test
    void aKnockLastsUntilARepeatedSwapSucceeds() {
        knock();
        assertThat(swap()).isFalse();
        beforeDistantWrite = () -> assertThat(hasKnock()).isTrue();

        assertThat(swap()).isTrue();

        assertThat(hasKnock()).isFalse();
    }

    @Test
    void aKnockEndsWhenItsClientCloses() {
        knock();
        distant.close();

        assertThat(hasKnock()).isFalse();
    }

    @Test
    void anOutdatedCacheCausesNoPause() {
        beforeDistantWrite = () -> {};
        assertThat(swap()).isTrue();
        scene.time.advance(Duration.ofSeconds(2));
        near.post(NAME, List.of("request"), Set.of());
        long start = time.nanos();

        assertThat(swap()).isTrue();

        assertThat(Duration.ofNanos(time.nanos() - start)).isEqualTo(WRITE_TIME.multipliedBy(2));
    }

    @Test
    void aClientThatWritesRarelyReadsNoKnock() {
        beforeDistantWrite = () -> {};

        for (int i = 0; i < 40; i++) {
            assertThat(swap()).isTrue();
            scene.time.advance(Duration.ofSeconds(2));
        }

        assertThat(knockReads).isZero();
    }

    @Test
    void theLossesOfSeparateTriesDoNotAddUpToAKnock() {
        VersionedScene.write(near, NAME, "near");

        for (int i = 0; i < 10; i++) {
            assertThat(swap()).isFalse();
            assertThat(hasKnock()).isFalse();
            scene.time.advance(Duration.ofSeconds(2));
        }
    }

    @Test
    void aClientThatReclaimsAContendedLockAtOncePauses() {
        assertThat(pausesOfAClaimAfterFreeing(Duration.ZERO)).isPositive();
    }

    @Test
    void aClientThatHasLeftTheOthersTimeDoesNotPause() {
        assertThat(pausesOfAClaimAfterFreeing(WRITE_TIME.multipliedBy(2))).isZero();
    }

    @Test
    void aClaimInASlowStoreSpendsNoTimeOnAPause() {
        readTime = Duration.ofMillis(600);

        assertThat(pausesOfAClaimAfterFreeing(Duration.ZERO)).isZero();
    }

    private int pausesOfAClaimAfterFreeing(Duration delay) {
        beforeDistantWrite = () -> {};
        VersionedScene.write(near, NAME, "near");
        Swap free = new Swap(NAME, near.read(NAME).revision(), null, Swap.Taken.NOTHING, Set.of());
        assertThat(distant.compareAndSet(free).applied()).isTrue();
        scene.time.advance(delay);
        time.pauses = 0;
        Swap claim = new Swap(NAME, near.read(NAME).revision(), "distant", new Swap.Taken(List.of(), true), Set.of());
        assertThat(distant.compareAndSet(claim).applied()).isTrue();
        return time.pauses;
    }

    private boolean swap() {
        Swap swap = new Swap(NAME, near.read(NAME).revision(), "distant", Swap.Taken.NOTHING, Set.of());
        return distant.compareAndSet(swap).applied();
    }

    private boolean hasKnock() {
        return scene.server.items().keySet().stream().anyMatch(key -> key.startsWith("sknock"));
    }

    private final class DistantStore extends ForwardingVersionedStore {
        DistantStore() {
            super(scene.connect());
        }

        @Override
        public Optional<Item> get(String key, Duration timeout) {
            knockReads += key.startsWith("sknock") ? 1 : 0;
            scene.time.advance(readTime);
            return super.get(key, timeout);
        }

        @Override
        public Optional<String> put(Put put, Duration timeout) {
            if (put.key().startsWith("l")) {
                scene.time.advance(WRITE_TIME);
                beforeDistantWrite.run();
            }
            return super.put(put, timeout);
        }
    }

    /** The scene's clock, which a pause advances. */
    private final class PausingTime implements TimeSource {
        private int pauses;

        @Override
        public long nanos() {
            return scene.time.nanos();
        }

        @Override
        public Timer at(long atNanos, Runnable task) {
            return scene.time.at(atNanos, task);
        }

        @Override
        public boolean await(long atNanos, CompletableFuture<?> done) {
            if (!done.isDone()) {
                pauses++;
                scene.time.advance(Duration.ofNanos(Math.max(0, atNanos - nanos())));
            }
            return done.isDone();
        }
    }
}

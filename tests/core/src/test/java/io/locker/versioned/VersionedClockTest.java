package io.locker.versioned;

import static io.locker.versioned.VersionedScene.LEASE;
import static io.locker.versioned.VersionedScene.NAME;
import static org.assertj.core.api.Assertions.assertThat;

import io.locker.Locker;
import io.locker.api.AcquireOptions;
import io.locker.api.Hold;
import io.locker.spi.StoreBackend;
import io.locker.spi.VersionedStore.Item;
import io.locker.testsupport.versioned.MemoryVersionedServer.Feature;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a server's clock in whole seconds is good for, and what happens when it jumps. */
final class VersionedClockTest {
    private static final Set<String> HOLDER = Set.of("holder");
    private static final Duration HOUR = Duration.ofHours(1);
    private static final Duration MOMENT = Duration.ofMillis(1);

    @ParameterizedTest
    @ValueSource(ints = {0, 250, 500, 750})
    void aMinimumHoldTimeNeverEndsEarly(int phaseMillis) throws InterruptedException {
        VersionedScene scene = new VersionedScene(Feature.CLOCK);
        scene.server.jump(Duration.ofMillis(phaseMillis));
        try (Locker first = scene.locker();
                Locker second = scene.locker()) {
            first.lock("job")
                    .acquire(AcquireOptions.defaults().holdAtLeast(Duration.ofMillis(1_900)))
                    .close();

            for (int millis = 0; millis < 1_900; millis += 50) {
                assertThat(second.lock("job").tryAcquire())
                        .as("after %d ms", millis)
                        .isEmpty();
                scene.time.advance(Duration.ofMillis(50));
            }

            scene.time.advance(Duration.ofMillis(2_400));
            assertThat(second.lock("job").tryAcquire()).isPresent();
        }
    }

    /** {@code locker run --once-per} compares this age with its period. */
    @ParameterizedTest
    @ValueSource(ints = {0, 250, 500, 750})
    void theAgeOfAValueIsNeverOverstated(int phaseMillis) throws InterruptedException {
        VersionedScene scene = new VersionedScene(Feature.CLOCK);
        scene.server.jump(Duration.ofMillis(phaseMillis));
        try (Locker first = scene.locker();
                Locker second = scene.locker()) {
            try (Hold hold = first.lock("job").acquire()) {
                hold.attach("done", Duration.ofSeconds(4));
            }

            for (Duration age = Duration.ZERO; age.toSeconds() < 4; age = age.plusMillis(100)) {
                assertThat(second.lock("job").inspect().value().orElseThrow().age())
                        .isBetween(age.minusMillis(2_400), age);
                scene.time.advance(Duration.ofMillis(100));
            }
        }
    }

    @Test
    void aNewClientsFirstTryGetsTheLockOfADeadHolder() throws InterruptedException {
        VersionedScene scene = new VersionedScene(Feature.CLOCK);
        Map<String, Item> whileHeld;
        long token;
        try (Locker killed = scene.locker()) {
            token = killed.lock("job").acquire().token().value();
            whileHeld = scene.server.items();
        }
        scene.server.restore(whileHeld);

        scene.time.advance(HOUR.minus(MOMENT));
        try (Locker early = scene.locker()) {
            assertThat(early.lock("job").tryAcquire()).isEmpty();
        }
        scene.time.advance(Duration.ofMillis(2_100));
        try (Locker late = scene.locker()) {
            Optional<Hold> hold = late.lock("job").tryAcquire();
            assertThat(hold.orElseThrow().token().value()).isGreaterThan(token);
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"CLOCK", "CLOCK_ON_REQUEST"})
    void aClockThatIsSetBackEndsNoSession(Feature clock) {
        VersionedScene scene = new VersionedScene(clock);
        StoreBackend observer = scene.open();
        scene.time.advance(MOMENT);
        scene.server.jump(HOUR.negated());

        scene.openWithSession("holder", LEASE);

        assertThat(observer.sessions().bury(HOLDER)).isEmpty();
    }

    @Test
    void aClockThatIsSetBackDelaysATakeoverByAtMostALease() {
        VersionedScene scene = new VersionedScene(Feature.CLOCK);
        scene.openWithSession("holder", LEASE).close();
        scene.server.jump(HOUR.negated());
        StoreBackend observer = scene.open();

        assertThat(observer.sessions().bury(HOLDER)).isEmpty();
        scene.time.advance(LEASE);

        assertThat(observer.sessions().bury(HOLDER)).isEqualTo(HOLDER);
    }

    @ParameterizedTest
    @EnumSource(names = {"CLOCK", "CLOCK_ON_REQUEST"})
    void aClientThatSawAJumpForwardEndsNoSessionEarly(Feature clock) {
        VersionedScene scene = new VersionedScene(clock);
        scene.openWithSession("holder", LEASE).close();
        StoreBackend observer = scene.open();
        scene.server.jump(HOUR);

        scene.time.advance(LEASE.minus(MOMENT));

        assertThat(observer.sessions().bury(HOLDER)).isEmpty();
    }

    @ParameterizedTest
    @EnumSource(names = {"CLOCK", "CLOCK_ON_REQUEST"})
    void oneHeartbeatAfterTheClockJumpsForwardKeepsASessionAlive(Feature clock) {
        VersionedScene scene = new VersionedScene(clock);
        StoreBackend holder = scene.openWithSession("holder", LEASE);
        scene.server.jump(HOUR);
        scene.time.advance(MOMENT);

        assertThat(holder.sessions().beat("holder")).isTrue();

        assertThat(scene.open().sessions().bury(HOLDER)).isEmpty();
    }

    @Test
    void revisionsRiseWhenTheClockIsSetBack() {
        VersionedScene scene = new VersionedScene(Feature.CLOCK);
        long before;
        try (StoreBackend first = scene.open()) {
            before = VersionedScene.write(first, NAME, "held").revision();
            VersionedScene.write(first, NAME, null);
        }

        scene.server.jump(HOUR.negated());

        assertThat(VersionedScene.write(scene.open(), NAME, "held").revision()).isGreaterThan(before);
    }

    @Test
    void anAbsurdClockDoesNotUseUpTheRevisions() {
        VersionedScene scene = new VersionedScene(Feature.CLOCK);
        scene.server.jump(Duration.ofDays(250 * 365));

        assertThat(VersionedScene.write(scene.open(), NAME, "held").revision()).isLessThan(1L << 52);
    }
}

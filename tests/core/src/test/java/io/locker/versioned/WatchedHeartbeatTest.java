package io.locker.versioned;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.Locker;
import io.locker.api.Hold;
import io.locker.api.Liveness;
import io.locker.spi.StoreBackend;
import io.locker.spi.VersionedStore;
import io.locker.spi.VersionedStore.Item;
import io.locker.testkit.Await;
import io.locker.testsupport.versioned.MemoryVersionedServer.Feature;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** How soon a session with a long lease shows that it is alive. */
final class WatchedHeartbeatTest {
    private static final Duration INTERVAL = Duration.ofSeconds(4);

    @Test
    void aSessionSendsExtraHeartbeatsOnlyWhileItHasClaims() throws InterruptedException {
        VersionedScene scene = new VersionedScene();
        try (Locker locker = scene.locker()) {
            locker.lock("a").acquire().close();
            assertNoHeartbeat(scene);

            Hold hold = locker.lock("a").acquire();
            List<Item> before = sessions(scene);
            scene.time.advance(INTERVAL);
            Await.until("the session is renewed", () -> !sessions(scene).equals(before));
            hold.close();
        }
    }

    @Test
    void aStoreWithAClockGetsNoExtraHeartbeats() throws InterruptedException {
        VersionedScene scene = new VersionedScene(Feature.CLOCK);
        try (Locker locker = scene.locker()) {
            Hold hold = locker.lock("a").acquire();
            assertNoHeartbeat(scene);
            hold.close();
        }
    }

    @Test
    void aWatcherSeesAHeartbeatThatItsGrowingPausesWouldSkip() {
        VersionedScene scene = new VersionedScene();
        try (StoreBackend holder = scene.openWithSession("a", Duration.ofHours(1));
                StoreBackend watcher = scene.open()) {
            assertThat(watcher.sessions().bury(Set.of("a"))).isEmpty();
            scene.time.advance(INTERVAL);
            assertThat(watcher.sessions().bury(Set.of("a"))).isEmpty();
            assertThat(holder.sessions().beat("a")).isTrue();

            scene.time.advance(Duration.ofMillis(500));

            assertThat(watcher.sessions().bury(Set.of("a"))).isEmpty();
            assertThat(watcher.sessions().observedLiveness("a")).isEqualTo(Liveness.ALIVE);
        }
    }

    private static void assertNoHeartbeat(VersionedScene scene) {
        List<Item> before = sessions(scene);
        assertThat(before).hasSize(1);
        scene.time.advance(INTERVAL);
        Await.always(
                Duration.ofMillis(200),
                "the session is unchanged",
                () -> sessions(scene).equals(before));
    }

    private static List<Item> sessions(VersionedScene scene) {
        try (VersionedStore store = scene.connect()) {
            return store.list("s", "", 9, Await.EVENTUALLY);
        }
    }
}

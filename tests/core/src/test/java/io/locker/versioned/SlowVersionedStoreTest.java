package io.locker.versioned;

import static io.locker.versioned.VersionedScene.write;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.api.BackendUnavailableException;
import io.locker.api.LockName;
import io.locker.spi.BackendProvider.OpenRequest;
import io.locker.spi.StoreBackend;
import io.locker.spi.VersionedStore;
import io.locker.testkit.ForwardingVersionedStore;
import io.locker.testsupport.versioned.MemoryVersionedServer.Feature;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Calls that concern many keys, on a server that takes 100 ms to read or delete one. */
final class SlowVersionedStoreTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final Duration LATENCY = Duration.ofMillis(100);

    private final VersionedScene scene = new VersionedScene(Feature.CLOCK);
    private final StoreBackend slow = openSlow();

    @Test
    void closingTakesOneDeleteForEachFreeLockAndLeavesNone() {
        for (int i = 0; i < 200; i++) {
            write(slow, new LockName("name/" + i), "held");
            write(slow, new LockName("name/" + i), null);
        }
        long start = scene.time.nanos();

        slow.close();

        assertThat(Duration.ofNanos(scene.time.nanos() - start)).isEqualTo(LATENCY.multipliedBy(200));
        assertThat(scene.server.items()).containsOnlyKeys("f");
    }

    @Test
    void aDeadHolderIsFoundAmongHundredsOfLiveWaiters() {
        Set<String> sessions = sessions(300);
        sessions.forEach(
                session -> scene.openWithSession(session, Duration.ofHours(1)).close());
        scene.open().sessions().close("s150");

        assertThat(slow.sessions().bury(sessions)).containsExactly("s150");
    }

    @Test
    void aCheckOfManyDeadSessionsResumesAfterATimeout() {
        Set<String> sessions = sessions(80);

        assertThatThrownBy(() -> slow.sessions().bury(sessions)).isInstanceOf(BackendUnavailableException.class);

        assertThat(slow.sessions().bury(sessions)).isEqualTo(sessions);
    }

    private static Set<String> sessions(int count) {
        return IntStream.range(0, count).mapToObj(i -> "s" + i).collect(Collectors.toSet());
    }

    /** The client's timers never fire, so it does nothing in the background. */
    private StoreBackend openSlow() {
        VersionedStore store = new ForwardingVersionedStore(scene.connect()) {
            @Override
            public Optional<Item> get(String key, Duration timeout) {
                scene.time.advance(LATENCY);
                return super.get(key, timeout);
            }

            @Override
            public boolean delete(String key, String version, Duration timeout) {
                scene.time.advance(LATENCY);
                return super.delete(key, version, timeout);
            }

            @Override
            public List<Item> list(String prefix, String after, int limit, Duration timeout) {
                scene.time.advance(LATENCY);
                return super.list(prefix, after, limit, timeout);
            }
        };
        return VersionedBackend.open(store, new OpenRequest(scene.request.uri(), TIMEOUT, scene.withoutTimers()));
    }
}

package io.locker.versioned;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.api.BackendUnavailableException;
import io.locker.api.OutcomeUnknownException;
import io.locker.spi.BackendProvider.OpenRequest;
import io.locker.spi.StoreBackend;
import io.locker.spi.StoreSessions.NewSession;
import io.locker.testkit.ForwardingVersionedStore;
import io.locker.testkit.WakeRecorder;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How a session recovers on a slow store after a heartbeat that got no response. */
final class UnconfirmedHeartbeatTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private final VersionedScene scene = new VersionedScene();
    private final SlowStore store = new SlowStore();

    @ParameterizedTest
    @CsvSource({"true, 1000, 0", "true, 2000, 1", "true, 3000, 2", "true, 4900, 2", "false, 4900, 0"})
    void aSessionIsRenewedIfOneRequestFitsIntoTheTimeout(boolean applied, long latencyMillis, int failures) {
        OpenRequest request = new OpenRequest(scene.request.uri(), TIMEOUT, scene.withoutTimers());
        try (StoreBackend backend = VersionedBackend.open(store, request)) {
            backend.sessions().open(new NewSession("a", VersionedScene.LEASE, "holder"), new WakeRecorder());
            store.latency = TIMEOUT;
            store.appliesWrites = applied;
            assertThat(renews(backend)).isFalse();

            store.latency = Duration.ofMillis(latencyMillis);
            store.appliesWrites = true;

            assertThat(List.of(renews(backend), renews(backend), renews(backend))
                            .indexOf(true))
                    .as("the heartbeats before the first that succeeds")
                    .isEqualTo(failures);
        }
    }

    private static boolean renews(StoreBackend backend) {
        try {
            return backend.sessions().beat("a", TIMEOUT);
        } catch (BackendUnavailableException e) {
            return false;
        }
    }

    /** Applies a write at once and responds late, like a primary that waits for its replicas. */
    private final class SlowStore extends ForwardingVersionedStore {
        Duration latency = Duration.ZERO;
        boolean appliesWrites = true;

        SlowStore() {
            super(scene.connect());
        }

        @Override
        public Optional<Item> get(String key, Duration timeout) {
            if (!respondsWithin(timeout)) {
                throw new BackendUnavailableException("The read timed out.", null);
            }
            return super.get(key, timeout);
        }

        @Override
        public Optional<String> put(Put put, Duration timeout) {
            Optional<String> version = appliesWrites ? super.put(put, timeout) : Optional.empty();
            if (!respondsWithin(timeout)) {
                throw new OutcomeUnknownException("The write timed out.", null);
            }
            return version;
        }

        private boolean respondsWithin(Duration timeout) {
            scene.time.advance(Collections.min(List.of(latency, timeout)));
            return latency.compareTo(timeout) < 0;
        }
    }
}

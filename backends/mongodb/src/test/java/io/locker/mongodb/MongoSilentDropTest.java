package io.locker.mongodb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.mongodb.MongoClientSettings;
import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import com.mongodb.event.ConnectionPoolListener;
import com.mongodb.event.ConnectionReadyEvent;
import io.locker.api.LockException;
import io.locker.spi.BackendProvider.OpenRequest;
import io.locker.spi.VersionedStore;
import io.locker.spi.VersionedStore.Put;
import io.locker.testkit.Await;
import io.locker.testsupport.server.FaultProxy;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Heartbeats on a pool whose idle connections carry nothing any more, while new ones work. */
@Tag("ci")
final class MongoSilentDropTest {
    private static final Put HEARTBEAT = new Put("s1", null, "alive", Set.of());
    private static final Duration SHORT = Duration.ofSeconds(1);

    /** The driver's monitor would also discard the connections, after this time. */
    private static final Duration CONNECT_TIMEOUT = Duration.ofMinutes(10);

    private final AtomicInteger opened = new AtomicInteger();

    @AutoClose
    private final MongoTestStore place = MongoTestStore.shared();

    @AutoClose
    private final FaultProxy proxy = new FaultProxy(place.port());

    private final OpenRequest request = MongoTestStore.request(place.addressThrough(proxy), MongoTestStore.TIMEOUT);
    private final MongoAddress address = MongoAddress.of(request);

    private final ConnectionPoolListener counter = new ConnectionPoolListener() {
        @Override
        public void connectionReady(ConnectionReadyEvent event) {
            opened.incrementAndGet();
        }
    };

    /** On a busy machine, a second heartbeat can time out while the driver discards the connections. */
    @ParameterizedTest
    @ValueSource(ints = {MongoConnection.THREADS, 100})
    void atMostTwoHeartbeatsTimeOutOnAPoolOfDeadConnections(int dead) {
        withDeadConnections(dead, store -> {
            assertThatThrownBy(() -> store.put(HEARTBEAT, SHORT)).isInstanceOf(LockException.class);

            if (catchThrowable(() -> store.put(HEARTBEAT, SHORT.multipliedBy(4))) != null) {
                assertThat(store.put(new Put("s2", null, "alive", Set.of()), MongoTestStore.TIMEOUT))
                        .isPresent();
            }
        });
    }

    private void withDeadConnections(int count, Consumer<VersionedStore> test) {
        MongoClientSettings settings = MongoClientSettings.builder(address.settings(null, null, CONNECT_TIMEOUT))
                .applyToConnectionPoolSettings(
                        limits -> limits.minSize(count).maxSize(100).addConnectionPoolListener(counter))
                .build();
        try (MongoClient client = MongoClients.create(settings);
                VersionedStore store = MongoStore.open(
                        new MongoConnection(password -> client, address.namespace(), request), request, false)) {
            Await.until("the pool is full", () -> opened.get() >= count);
            proxy.dropSilently();
            try {
                test.accept(store);
            } finally {
                // The driver would wait for a dead connection when it closes.
                proxy.cut();
            }
        }
    }
}

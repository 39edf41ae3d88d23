package io.locker.mongodb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.mongodb.MongoClientSettings;
import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import com.mongodb.event.ConnectionClosedEvent;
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
import org.junit.jupiter.api.Test;

/** Heartbeats on a pool whose idle connections carry nothing any more, while new ones work. */
@Tag("ci")
final class MongoSilentDropTest {
    private static final Put HEARTBEAT = new Put("s1", null, "alive", Set.of());
    private static final Duration SHORT = Duration.ofSeconds(1);

    /** The driver's monitor would also discard the connections, after this time. */
    private static final Duration CONNECT_TIMEOUT = Duration.ofMinutes(10);

    private final AtomicInteger opened = new AtomicInteger();
    private final AtomicInteger closed = new AtomicInteger();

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

        @Override
        public void connectionClosed(ConnectionClosedEvent event) {
            closed.incrementAndGet();
        }
    };

    @Test
    void onlyOneHeartbeatTimesOutOnAPoolOfDeadConnections() {
        withDeadConnections(MongoConnection.THREADS, store -> {
            assertThatThrownBy(() -> store.put(HEARTBEAT, SHORT)).isInstanceOf(LockException.class);
            Await.until("the driver has noticed the timeout", () -> closed.get() > 0);

            assertThat(store.put(HEARTBEAT, MongoTestStore.TIMEOUT)).isPresent();
        });
    }

    /** Three heartbeats time out, or a few more on a busy machine. */
    @Test
    void fewHeartbeatsTimeOutOnAnApplicationsLargePool() {
        int dead = 25;
        withDeadConnections(dead, store -> {
            int failures = 0;
            while (failures < dead && catchThrowable(() -> store.put(HEARTBEAT, SHORT)) != null) {
                failures++;
            }

            assertThat(failures).isBetween(3, dead / 2);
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

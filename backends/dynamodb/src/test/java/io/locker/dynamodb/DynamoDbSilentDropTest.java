package io.locker.dynamodb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.api.LockException;
import io.locker.internal.concurrent.DaemonThreads;
import io.locker.spi.VersionedStore;
import io.locker.spi.VersionedStore.Put;
import io.locker.testkit.Await;
import io.locker.testsupport.server.DynaliteLaunchConfig;
import io.locker.testsupport.server.FaultProxy;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;

/** Heartbeats on an application's client whose idle connections carry nothing any more, while new ones work. */
@Tag("ci")
final class DynamoDbSilentDropTest {
    private static final int DEAD = 12;

    @Test
    void onlyOneHeartbeatTimesOutOnAPoolOfDeadConnections() {
        DynamoDbTestStore place = new DynamoDbTestStore();
        DynamoDbOptions options = DynamoDbOptions.of(DynaliteLaunchConfig.TABLE).withNamespace(place.namespace());
        Put heartbeat = new Put("s1", null, "alive", Set.of());
        try (FaultProxy proxy = new FaultProxy(place.port());
                DynamoDbClient client =
                        DynamoDbTestStore.applicationClient(proxy.port()).build();
                VersionedStore store = DynamoDbStore.borrowing(
                        client, options, DynamoDbTestStore.request(place.address(), Await.SOON))) {
            fillPool(client, proxy);
            proxy.dropSilently();

            assertThatThrownBy(() -> store.put(heartbeat, Duration.ofMillis(500)))
                    .isInstanceOf(LockException.class);

            assertThat(store.put(heartbeat, Await.SOON.dividedBy(2))).isPresent();
        }
    }

    private static void fillPool(DynamoDbClient client, FaultProxy proxy) {
        proxy.freeze();
        CompletableFuture<?>[] calls = IntStream.range(0, DEAD)
                .mapToObj(i ->
                        CompletableFuture.runAsync(client::listTables, task -> DaemonThreads.start("caller", task)))
                .toArray(CompletableFuture<?>[]::new);
        Await.until("the pool is full", () -> proxy.openConnections() >= DEAD);
        proxy.thaw();
        CompletableFuture.allOf(calls).join();
    }
}

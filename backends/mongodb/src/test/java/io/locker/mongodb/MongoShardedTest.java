package io.locker.mongodb;

import static io.locker.api.AcquireOptions.within;
import static org.assertj.core.api.Assertions.assertThat;

import io.locker.Locker;
import io.locker.api.Hold;
import io.locker.spi.Capability;
import io.locker.spi.Check;
import io.locker.spi.Checkup.Status;
import io.locker.spi.StoreBackend;
import io.locker.spi.VersionedStore;
import io.locker.spi.VersionedStore.Item;
import io.locker.spi.VersionedStore.Put;
import io.locker.testkit.Await;
import io.locker.testkit.Examination;
import io.locker.testsupport.server.TestServer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;
import org.bson.Document;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.api.parallel.Isolated;

/** Locks behind the routers of a sharded cluster. The test that kills servers comes last. */
@Tag("slow")
@Isolated
@Execution(ExecutionMode.SAME_THREAD)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class MongoShardedTest {
    /** Half of the interval at which waiters poll if they rely on wake-ups. */
    private static final Duration QUICK = Duration.ofMillis(250);

    @AutoClose
    private static @Nullable ShardedCluster started;

    private final ShardedCluster cluster = Objects.requireNonNull(started);

    @AutoClose
    private final MongoTestStore place = new MongoTestStore(cluster.routers().url());

    @BeforeAll
    static void start() {
        started = new ShardedCluster();
    }

    /** A busy machine can delay any hand-over, so one of the periods must pass. */
    @Test
    void aHandOverDoesNotWaitForTheLateChangeStream() {
        try (Locker one = Locker.open(place.address(), MongoTestStore.PATIENT);
                Locker other = Locker.open(place.address(), MongoTestStore.PATIENT)) {
            Await.until(Await.EVENTUALLY, "five quick hand-overs in a row", () -> {
                List<Long> millis = LongStream.range(0, 5)
                        .mapToObj(turn -> handOver(one, other).toMillis())
                        .toList();
                System.out.println("handOverMillis=" + millis);
                return millis.stream().allMatch(each -> each < QUICK.toMillis());
            });
        }
    }

    private static Duration handOver(Locker holder, Locker waiter) {
        Hold first = holder.lock("a").acquireAsync(within(Await.SOON)).join();
        CompletableFuture<Hold> second = waiter.lock("a").acquireAsync(within(Await.EVENTUALLY));
        Await.until("a waiter", () -> !holder.lock("a").inspect().waiters().isEmpty());
        long begin = System.nanoTime();
        first.close();
        try (Hold next = second.join()) {
            assertThat(next.token()).isGreaterThan(first.token());
            return Duration.ofNanos(System.nanoTime() - begin);
        }
    }

    @Test
    void theChangeStreamStillNotifies() {
        try (StoreBackend backend = place.open();
                VersionedStore store = MongoTestStore.connect(place.address())) {
            assertThat(backend.capabilities().has(Capability.PUSH)).isTrue();
            FeedRecorder feed = FeedRecorder.subscribe(store, "observer");

            store.put(new Put("l1", null, "first", Set.of("observer")), MongoTestStore.TIMEOUT);

            Await.until(Await.EVENTUALLY, "the feed reports the write", () -> feed.hasHeard("l1"));
        }
    }

    /** On a shard with one member, a linearizable read would wait for the periodic flush of the journal. */
    @Test
    void aReadMarksItsDocumentAndKeepsTheVersion() {
        try (VersionedStore store = MongoTestStore.connect(place.address())) {
            String version = store.put(new Put("l1", null, "first", Set.of()), MongoTestStore.TIMEOUT)
                    .orElseThrow();

            assertThat(store.get("l1", MongoTestStore.TIMEOUT)).contains(new Item("l1", "first", version));
            assertThat(store.get("labsent", MongoTestStore.TIMEOUT)).isEmpty();

            assertThat(place.collection().find())
                    .singleElement()
                    .satisfies(found -> assertThat(found).containsKey("read").containsEntry("version", version));
        }
    }

    @Test
    void aReadSucceedsWhileWritesAreRefused() {
        try (VersionedStore store = MongoTestStore.connect(place.address())) {
            store.put(new Put("l1", null, "first", Set.of()), MongoTestStore.TIMEOUT);
            place.database()
                    .runCommand(new Document(
                                    "collMod", place.collection().getNamespace().getCollectionName())
                            .append("validator", Document.parse("{read: {$exists: false}}")));

            assertThat(store.get("l1", MongoTestStore.TIMEOUT)).map(Item::value).contains("first");
        }
    }

    @Test
    void theDoctorNeitherTrustsNorBlamesTheWakeUps() {
        place.open().close();

        Examination examination = Examination.of(new MongoBackendProvider(), place.address());

        assertThat(examination.checks(Status.NOT_CHECKED)).contains(Check.WAKE_UPS);
        assertThat(examination.findings()).isEmpty();
    }

    /** One group of clients uses a collection on one shard, and the other a collection that is spread over both. */
    @Test
    @Order(Integer.MAX_VALUE)
    void aCounterStaysExactThroughTheLossOfAPrimaryAndOfRouters() throws Exception {
        try (MongoTestStore spread = new MongoTestStore(cluster.routers().url())) {
            spread.administer(new Document(
                            "shardCollection",
                            spread.collection().getNamespace().getFullName())
                    .append("key", Map.of("_id", "hashed")));
            try (CountingClients onOneShard = new CountingClients(place.address());
                    CountingClients onBoth = new CountingClients(spread.address())) {
                killInTurn(List.of(onOneShard, onBoth));

                onOneShard.verify();
                onBoth.verify();
            }
        }
    }

    private void killInTurn(List<CountingClients> groups) {
        groups.forEach(CountingClients::awaitEverybody);
        List<TestServer> routers = cluster.routers().servers();
        for (TestServer server : List.of(cluster.shard().leader(), routers.get(0), routers.get(1))) {
            long killed = System.nanoTime();
            server.kill();
            groups.forEach(CountingClients::awaitEverybody);
            System.out.println("recoveryMillis=" + (System.nanoTime() - killed) / 1_000_000);
            server.restart();
            groups.forEach(CountingClients::awaitEverybody);
        }
    }
}

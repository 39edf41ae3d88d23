package io.locker.mongodb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.locker.internal.concurrent.DaemonThreads;
import io.locker.internal.store.BulkWriteStore;
import io.locker.internal.store.BulkWriteStore.Outcome;
import io.locker.internal.store.BulkWriteStore.Result;
import io.locker.internal.store.BulkWriteStore.Write;
import io.locker.spi.VersionedStore.Put;
import io.locker.testkit.Await;
import io.locker.testsupport.server.MongoLaunchConfig;
import io.locker.testsupport.server.TestServer;
import io.locker.testsupport.server.TestServers;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.bson.Document;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The server's own rate limiter, which MongoDB has from 8.2 on. */
@Tag("slow")
final class MongoRateLimitTest {
    private static final String ENABLED = "ingressRequestRateLimiterEnabled";

    @AutoClose
    private final TestServer server = TestServers.own(MongoLaunchConfig.STANDALONE);

    @AutoClose
    private final MongoTestStore place = new MongoTestStore(server.url());

    @AutoClose
    private final MongoTestStore operator = new MongoTestStore(server.url() + "/?appName=operator");

    @Test
    void noWriteOfEightThreadsFailsOrRunsTwice() {
        assumeTrue(
                operator.administer(new Document("getParameter", "*")).containsKey(ENABLED),
                "The server has no rate limiter.");
        try (BulkWriteStore store = (BulkWriteStore) MongoTestStore.connect(place.address())) {
            operator.administer(new Document("setParameter", 1)
                    .append("ingressRequestRateLimiterApplicationExemptions", Map.of("appNames", List.of("operator")))
                    .append("ingressRequestAdmissionRatePerSec", 4)
                    .append("ingressRequestAdmissionBurstCapacitySecs", 1.0)
                    .append(ENABLED, true));

            List<CompletableFuture<Void>> threads = IntStream.range(0, 8)
                    .mapToObj(thread -> CompletableFuture.runAsync(
                            () -> write(store, "l" + thread), task -> DaemonThreads.start("caller", task)))
                    .toList();
            threads.forEach(CompletableFuture::join);

            List<String> refusals = List.of("network", "ingressRequestRateLimiter", "rejectedAdmissions");
            assertThat(operator.administer(new Document("serverStatus", 1)).getEmbedded(refusals, Long.class))
                    .isPositive();
        }
    }

    /** A write that ran twice would be refused. */
    private static void write(BulkWriteStore store, String key) {
        String version = store.put(new Put(key, null, "first", Set.of()), Await.EVENTUALLY)
                .orElseThrow();
        List<Write> batch = List.of(Write.replacement(key, version, "next"), MongoBulkWriteTest.creation(key + "n", 1));

        assertThat(store.writeAll(batch, Await.EVENTUALLY))
                .extracting(Result::outcome)
                .containsOnly(Outcome.WRITTEN);
    }
}

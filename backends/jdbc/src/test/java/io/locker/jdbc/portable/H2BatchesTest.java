package io.locker.jdbc.portable;

import static io.locker.internal.store.BulkWriteStore.Outcome.PLACEHOLDER;
import static io.locker.internal.store.BulkWriteStore.Outcome.REFUSED;
import static io.locker.internal.store.BulkWriteStore.Outcome.SKIPPED;
import static io.locker.internal.store.BulkWriteStore.Outcome.UNKNOWN;
import static io.locker.internal.store.BulkWriteStore.Outcome.WRITTEN;
import static org.assertj.core.api.Assertions.assertThat;

import io.locker.api.BackendUnavailableException;
import io.locker.internal.store.BulkWriteStore;
import io.locker.internal.store.BulkWriteStore.Outcome;
import io.locker.internal.store.BulkWriteStore.Result;
import io.locker.internal.store.BulkWriteStore.Write;
import io.locker.spi.TimeSource;
import io.locker.spi.VersionedStore;
import io.locker.spi.VersionedStore.Item;
import io.locker.spi.VersionedStore.Put;
import io.locker.testkit.Await;
import io.locker.testsupport.server.FaultProxy;
import io.locker.testsupport.server.H2LaunchConfig;
import io.locker.testsupport.server.TestServers;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Writes that share a statement on an H2 server each keep their own condition and their own result. */
@Tag("ci")
final class H2BatchesTest {
    private final TestDatabase database = TestDatabase.h2Server();

    @AutoClose
    private final BulkWriteStore store = connect(database);

    private static BulkWriteStore connect(TestDatabase database) {
        return (BulkWriteStore) database.connect(TimeSource.system());
    }

    private FaultProxy proxy() {
        return new FaultProxy(TestServers.shared(new H2LaunchConfig()).port());
    }

    private BulkWriteStore connectThrough(FaultProxy proxy) {
        return connect(new TestDatabase(new H2LaunchConfig().url(proxy.port()), database.prefix()));
    }

    private static Write creation(String key) {
        return Write.creation(new Put(key, null, "first", Set.of()), "empty", 1);
    }

    private static Write replacement(String key, String version) {
        return Write.replacement(key, version, "next " + key);
    }

    private String put(String key) {
        return store.put(new Put(key, null, "old", Set.of()), Await.SOON).orElseThrow();
    }

    private List<String> values() {
        return store.list("l", "", 1_000, Await.SOON).stream()
                .map(item -> item.key() + "=" + item.value())
                .toList();
    }

    /** Also checks that each version is the stored one. */
    private List<Outcome> write(Write... writes) {
        List<Result> results = store.writeAll(List.of(writes), Await.SOON);
        for (int i = 0; i < writes.length; i++) {
            if (!results.get(i).version().isEmpty()) {
                assertThat(store.get(writes[i].put().key(), Await.SOON).map(Item::version))
                        .contains(results.get(i).version());
            }
        }
        return results.stream().map(Result::outcome).toList();
    }

    @Test
    void onlyAServerGetsBatches() {
        try (TestDatabase embedded = TestDatabase.h2();
                VersionedStore local = embedded.connect(TimeSource.system())) {
            assertThat(BulkWriteStore.isOfferedBy(local)).isFalse();
        }
        assertThat(BulkWriteStore.isOfferedBy(store)).isTrue();
    }

    @Test
    void aCreationStopsAtItsPlaceholder() {
        assertThat(write(creation("l1"), replacement("l2", put("l2")), creation("l3"), replacement("l4", put("l4"))))
                .containsExactly(PLACEHOLDER, WRITTEN, PLACEHOLDER, WRITTEN);

        assertThat(values()).containsExactly("l1=empty", "l2=next l2", "l3=empty", "l4=next l4");
    }

    @Test
    void anExistingKeyRefusesOnlyItsOwnCreation() {
        put("l1");

        assertThat(write(creation("l0"), creation("l1"), replacement("l2", put("l2"))))
                .containsExactly(SKIPPED, SKIPPED, WRITTEN);
        assertThat(write(creation("l1"))).containsExactly(REFUSED);

        assertThat(values()).containsExactly("l1=old", "l2=next l2");
    }

    @Test
    void aReplacementNeedsTheVersionOfItsOwnKey() {
        String one = put("l1");
        String two = put("l2");

        assertThat(write(replacement("l1", two), replacement("l2", one))).containsExactly(REFUSED, REFUSED);
        assertThat(write(replacement("l0", one), replacement("l1", one), replacement("l2", one)))
                .containsExactly(REFUSED, WRITTEN, REFUSED);

        assertThat(values()).containsExactly("l1=next l1", "l2=old");
    }

    /** A rule that changes each new version stands for a rival between the update and the read that follows it. */
    @Test
    void aWriteThatARivalHasAlreadyReplacedIsNotReportedAsRefused() {
        String version = put("l1");
        database.run("create trigger " + database.prefix() + "_rival before update on " + database.prefix()
                + "_item for each row as 'org.h2.api.Trigger create() {"
                + " return (connection, oldRow, newRow) -> newRow[1] = new byte[1]; }'");

        assertThat(write(replacement("l0", version), replacement("l1", version)))
                .containsExactly(UNKNOWN, UNKNOWN);

        assertThat(values()).containsExactly("l1=next l1");
    }

    @Test
    void ofTwoBatchesThatRaceForTheSameRowsOneWritesEachRow() {
        List<String> keys = IntStream.range(0, 8).mapToObj(i -> "l" + i).toList();
        keys.forEach(this::put);
        try (BulkWriteStore rival = connect(database)) {
            for (int round = 0; round < 20; round++) {
                List<Write> batch = store.list("l", "", 100, Await.SOON).stream()
                        .map(item -> replacement(item.key(), item.version()))
                        .toList();
                CompletableFuture<List<Result>> theirs =
                        CompletableFuture.supplyAsync(() -> writePatiently(rival, batch));
                List<Result> ours = writePatiently(store, batch);

                for (int i = 0; i < keys.size(); i++) {
                    assertThat(List.of(
                                    ours.get(i).outcome(), theirs.join().get(i).outcome()))
                            .containsExactlyInAnyOrder(WRITTEN, REFUSED);
                }
            }
        }
    }

    /** On a slow machine, a batch gives up waiting for the rows of its rival. */
    private static List<Result> writePatiently(BulkWriteStore client, List<Write> batch) {
        List<Result> results = new ArrayList<>();
        Await.until("the batch gets its rows", () -> {
            try {
                return results.addAll(client.writeAll(batch, Await.SOON));
            } catch (BackendUnavailableException e) {
                return false;
            }
        });
        return results;
    }

    @Test
    void aDeleteSparesOtherVersions() {
        String one = put("l1");
        String two = put("l2");

        store.deleteAll(Map.of("l0", two, "l1", one, "l2", one), Await.SOON);

        assertThat(values()).containsExactly("l2=old");
    }

    /** The cheapest batch counts, because the first one also prepares its statement. */
    @Test
    void theLargestBatchTakesOneRoundTrip() {
        try (FaultProxy proxy = proxy();
                BulkWriteStore distant = connectThrough(proxy)) {
            List<Write> batch = IntStream.range(0, BulkWriteStore.MAX_KEYS)
                    .mapToObj(i -> creation("l" + i))
                    .toList();
            long cheapest = Long.MAX_VALUE;
            for (int round = 0; round < 5; round++) {
                long before = proxy.roundTrips();
                List<Result> results = distant.writeAll(batch, Await.SOON);
                cheapest = Math.min(cheapest, proxy.roundTrips() - before);
                batch = IntStream.range(0, results.size())
                        .mapToObj(i -> replacement("l" + i, results.get(i).version()))
                        .toList();
            }

            assertThat(cheapest).isOne();
            assertThat(values()).hasSize(BulkWriteStore.MAX_KEYS).allMatch(row -> row.matches("(l\\d+)=next \\1"));
        }
    }
}

package io.locker.mongodb;

import static io.locker.internal.store.BulkWriteStore.Outcome.PLACEHOLDER;
import static io.locker.internal.store.BulkWriteStore.Outcome.REFUSED;
import static io.locker.internal.store.BulkWriteStore.Outcome.SKIPPED;
import static io.locker.internal.store.BulkWriteStore.Outcome.UNKNOWN;
import static io.locker.internal.store.BulkWriteStore.Outcome.WRITTEN;
import static io.locker.mongodb.MongoTestStore.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.mongodb.client.model.CreateCollectionOptions;
import com.mongodb.client.model.Filters;
import com.mongodb.client.model.ValidationOptions;
import io.locker.api.LockName;
import io.locker.internal.store.BulkWriteStore;
import io.locker.internal.store.BulkWriteStore.Outcome;
import io.locker.internal.store.BulkWriteStore.Result;
import io.locker.internal.store.BulkWriteStore.Write;
import io.locker.spi.StoreBackend;
import io.locker.spi.Swap;
import io.locker.spi.VersionedStore.Item;
import io.locker.spi.VersionedStore.Put;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.bson.Document;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What the server does with the statements of a batch, and what the store reports about each write. */
@Tag("ci")
class MongoBulkWriteTest {
    private static final long FLOOR = 1L << 52;

    @AutoClose
    private final MongoTestStore place = newPlace();

    @AutoClose
    private final BulkWriteStore store = (BulkWriteStore) MongoTestStore.connect(place.address());

    MongoTestStore newPlace() {
        return MongoTestStore.shared();
    }

    @Test
    void aCreationSucceedsOnlyAboveTheFloor() {
        String floor = put("f", "locker 1 0 " + FLOOR + " 0");

        assertThat(write(creation("l1", FLOOR))).containsExactly(PLACEHOLDER);
        assertThat(write(creation("l2", FLOOR + 1))).containsExactly(WRITTEN);

        assertThat(values()).containsExactly("l1=empty", "l2=$first");
        assertThat(store.get("f", TIMEOUT).map(Item::version)).contains(floor);
    }

    @Test
    void theLowestRevisionDecidesForTheWholeBatch() {
        put("f", "locker 1 0 " + FLOOR + " 0");
        String old = put("l0", "old");

        assertThat(write(
                        creation("l1", FLOOR + 1),
                        replacement("l0", old),
                        creation("l2", 1),
                        creation("l3", FLOOR + 1)))
                .containsExactly(PLACEHOLDER, SKIPPED, PLACEHOLDER, PLACEHOLDER);

        assertThat(values()).containsExactly("l0=old", "l1=empty", "l2=empty", "l3=empty");
    }

    @ParameterizedTest
    @ValueSource(strings = {"other", "locker 2 0 1 0", "locker 1 0 x 0", "locker 1 0"})
    void anUnreadableFloorStopsACreation(String floor) {
        put("f", floor);

        assertThat(write(creation("l1", FLOOR))).containsExactly(PLACEHOLDER);
    }

    @Test
    void anExistingKeyRefusesOnlyItsOwnCreation() {
        String old = put("l2", "old");
        put("l3", "old");

        assertThat(write(replacement("l2", old), creation("l3", 1), creation("l1", 1)))
                .containsExactly(WRITTEN, REFUSED, WRITTEN);

        assertThat(values()).containsExactly("l1=$first", "l2=$next", "l3=old");
    }

    @Test
    void aReplacementNeitherCreatesAKeyNorOverwritesAnotherVersion() {
        String old = put("l1", "old");
        put("l2", "old");

        assertThat(write(replacement("l0", old), replacement("l2", old), replacement("l1", old)))
                .containsExactly(REFUSED, REFUSED, WRITTEN);

        assertThat(place.collection().countDocuments(Filters.ne("_id", "~"))).isEqualTo(2);
        assertThat(values()).containsExactly("l1=$next", "l2=old");
    }

    @Test
    void aRefusedReplacementSkipsLaterOnesButNoCreation() {
        String old = put("l1", "old");

        assertThat(write(replacement("l0", old), replacement("l1", old), creation("l2", 1)))
                .containsExactly(REFUSED, SKIPPED, WRITTEN);

        assertThat(values()).containsExactly("l1=old", "l2=$first");
    }

    @Test
    void aStatementThatFailsSparesTheWritesBeforeIt() {
        ValidationOptions rule = new ValidationOptions()
                .validator(Document.parse("{$nor: [{_id: 'l2', value: '$first'}, {_id: 'l5'}]}"));
        place.database().createCollection(place.name(), new CreateCollectionOptions().validationOptions(rule));

        assertThat(write(creation("l1", 1), creation("l2", 1), creation("l3", 1)))
                .containsExactly(WRITTEN, UNKNOWN, PLACEHOLDER);
        assertThat(write(creation("l4", 1), creation("l5", 1), creation("l6", 1)))
                .containsExactly(PLACEHOLDER, SKIPPED, SKIPPED);

        assertThat(values()).containsExactly("l1=$first", "l2=empty", "l3=empty", "l4=empty");
    }

    @Test
    void theLargestBatchFitsIntoACommand() {
        String value = "\u20ac".repeat(2 * store.maxValueBytes() / 3 / BulkWriteStore.MAX_KEYS);
        List<Write> writes = IntStream.range(100, 100 + BulkWriteStore.MAX_KEYS)
                .mapToObj(i -> "l".repeat(BulkWriteStore.MAX_KEY_LENGTH - 3) + i)
                .map(key -> Write.creation(new Put(key, null, value, Set.of()), "empty", 1))
                .toList();

        assertThat(store.writeAll(writes, TIMEOUT)).extracting(Result::outcome).containsOnly(WRITTEN);
    }

    @Test
    void batchesKeepTheFormatOfDocuments() {
        Put waking = new Put("l1", null, "old", Set.of("waiter"));
        String old = store.put(waking, TIMEOUT).orElseThrow();

        write(replacement("l1", old), creation("l2", 1));

        assertThat(place.collection().find().projection(new Document("read", 0)).into(new ArrayList<>()))
                .hasSize(2)
                .allSatisfy(document -> assertThat(document)
                        .containsOnlyKeys("_id", "value", "version", "subscribers")
                        .containsEntry("subscribers", List.of()));
    }

    @Test
    void aDeleteSparesOtherVersions() {
        String one = put("l1", "old");
        String two = put("l2", "old");
        assertThat(write(replacement("l2", two))).containsExactly(WRITTEN);

        store.deleteAll(Map.of("l1", one, "l2", two), TIMEOUT);

        assertThat(values()).containsExactly("l2=$next");
    }

    @Test
    void aForeignDocumentInThePlaceOfANewLockIsReported() {
        try (StoreBackend backend = place.open()) {
            place.collection().insertOne(new Document("_id", "ldtp68pbiec"));
            Swap first = new Swap(new LockName("orders"), 0, "held", Swap.Taken.NOTHING, Set.of());

            assertThatThrownBy(() -> backend.compareAndSet(first)).hasMessageContaining("a collection of its own");
        }
    }

    /** Also checks that each version is the stored one. */
    private List<Outcome> write(Write... writes) {
        List<Result> results = store.writeAll(List.of(writes), TIMEOUT);
        for (int i = 0; i < writes.length; i++) {
            if (Set.of(WRITTEN, PLACEHOLDER).contains(results.get(i).outcome())) {
                assertThat(store.get(writes[i].put().key(), TIMEOUT).map(Item::version))
                        .contains(results.get(i).version());
            }
        }
        return results.stream().map(Result::outcome).toList();
    }

    /** The values look like expressions, which the server must not evaluate. */
    static Write creation(String key, long revision) {
        return Write.creation(new Put(key, null, "$first", Set.of()), "empty", revision);
    }

    private static Write replacement(String key, String version) {
        return Write.replacement(key, version, "$next");
    }

    private String put(String key, String value) {
        return store.put(new Put(key, null, value, Set.of()), TIMEOUT).orElseThrow();
    }

    private List<String> values() {
        return store.list("l", "", 10, TIMEOUT).stream()
                .map(item -> item.key() + "=" + item.value())
                .toList();
    }
}

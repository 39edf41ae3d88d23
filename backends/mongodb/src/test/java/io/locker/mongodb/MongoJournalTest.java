package io.locker.mongodb;

import static io.locker.mongodb.MongoTestStore.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;

import io.locker.api.FencingToken;
import io.locker.guards.Offer;
import io.locker.mongodb.guard.MongoDocumentGuard;
import io.locker.spi.VersionedStore;
import io.locker.spi.VersionedStore.Put;
import io.locker.testsupport.server.MongoLaunchConfig;
import io.locker.testsupport.server.TestServer;
import io.locker.testsupport.server.TestServers;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.bson.Document;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A standalone server, on which no other test flushes the journal. */
@Tag("slow")
final class MongoJournalTest {
    /** A response that does not wait for the journal overtakes the flush only now and then. */
    private static final int REPETITIONS = 300;

    @Test
    void everyRequestWaitsUntilTheJournalIsFlushed() {
        try (TestServer server = TestServers.own(MongoLaunchConfig.STANDALONE);
                MongoTestStore place = new MongoTestStore(server.url());
                VersionedStore store = MongoTestStore.connect(place.address())) {
            MongoDocumentGuard<Document> guard = new MongoDocumentGuard<>(place.collection());
            Offer offer = new Offer("document", new FencingToken(1));
            place.administer(Document.parse("{configureFailPoint: 'pauseJournalFlusherThread', mode: 'alwaysOn'}"));

            List<Integer> early = List.of(
                    countEarly(
                            place,
                            "a",
                            key -> assertThat(store.get(key, TIMEOUT)).isPresent()),
                    countEarly(place, "b", key -> store.list(key, "", 1, TIMEOUT)),
                    countEarly(place, "c", key -> store.put(new Put(key, "1", "new", Set.of()), TIMEOUT)),
                    countEarly(place, "d", key -> store.delete(key, "1", TIMEOUT)),
                    countEarly(
                            place,
                            "e",
                            key -> assertThat(guard.read(key, offer)).isPresent()));

            assertThat(early)
                    .as("early gets, lists, puts, deletes and guarded reads")
                    .containsOnly(0);
        }
    }

    /** Repeats a request on a document that is not journaled yet, and counts the responses that precede a flush. */
    private static int countEarly(MongoTestStore place, String prefix, Consumer<String> request) {
        int early = 0;
        for (int i = 0; i < REPETITIONS; i++) {
            long before = journalSyncs(place);
            place.collection()
                    .insertOne(new Document("_id", prefix + i)
                            .append("value", "old")
                            .append("version", "1"));
            request.accept(prefix + i);
            early += journalSyncs(place) > before ? 0 : 1;
        }
        return early;
    }

    private static long journalSyncs(MongoTestStore place) {
        return place.administer(new Document("serverStatus", 1))
                .getEmbedded(List.of("wiredTiger", "log", "log sync operations"), Number.class)
                .longValue();
    }
}

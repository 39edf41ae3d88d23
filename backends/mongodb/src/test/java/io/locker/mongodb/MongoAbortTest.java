package io.locker.mongodb;

import static io.locker.mongodb.MongoBulkWriteTest.creation;
import static io.locker.mongodb.MongoTestStore.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;

import com.mongodb.client.ClientSession;
import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import com.mongodb.client.model.Filters;
import com.mongodb.client.model.Updates;
import io.locker.internal.concurrent.DaemonThreads;
import io.locker.internal.store.BulkWriteStore.Write;
import io.locker.spi.BackendProvider.OpenRequest;
import io.locker.spi.VersionedStore.Put;
import io.locker.testkit.Await;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.bson.BsonBinary;
import org.bson.BsonDocument;
import org.bson.Document;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The end of a batch that an open transaction blocks, on an application's client. */
@Tag("ci")
final class MongoAbortTest {
    @AutoClose
    private final MongoTestStore place = MongoTestStore.shared();

    @Test
    void anAbortEndsTheBatchAndTheApplicationNeverGetsItsSession() {
        OpenRequest request = MongoTestStore.request(place.address(), TIMEOUT);
        try (MongoClient application =
                        MongoClients.create("mongodb://127.0.0.1:" + place.port() + "/?directConnection=true");
                MongoStore store = MongoStore.open(
                        new MongoConnection(
                                password -> application, place.collection().getNamespace(), request),
                        request,
                        false);
                ClientSession blocker = place.console().startSession()) {
            String version =
                    store.put(new Put("l1", null, "old", Set.of()), TIMEOUT).orElseThrow();
            blocker.startTransaction();
            place.collection().updateOne(blocker, Filters.eq("_id", "l1"), Updates.set("note", 1));
            List<Write> writes = List.of(creation("l2", 1), Write.replacement("l1", version, "new"));
            CompletableFuture<?> batch = CompletableFuture.supplyAsync(
                    () -> store.writeAll(writes, Duration.ofHours(1)), task -> DaemonThreads.start("batch", task));
            Await.until("the server runs the batch", () -> !sessionsOfUpdates().isEmpty());
            BsonBinary killed = sessionsOfUpdates().get(0);

            assertThat(store.abort(writes, TIMEOUT)).isTrue();

            Await.until("the batch ends", batch::isDone);
            assertThat(place.collection().find(Filters.eq("_id", "l1")).first()).containsEntry("value", "old");
            try (ClientSession one = application.startSession();
                    ClientSession other = application.startSession()) {
                assertThat(List.of(one, other))
                        .extracting(session -> idOf(session.getServerSession().getIdentifier()))
                        .doesNotContain(killed);
            }
        }
    }

    private List<BsonBinary> sessionsOfUpdates() {
        Document updates = new Document("currentOp", 1)
                .append("op", "update")
                .append("ns", place.collection().getNamespace().getFullName());
        return place.console().getDatabase("admin").runCommand(updates, BsonDocument.class).getArray("inprog").stream()
                .map(operation -> idOf(operation.asDocument().getDocument("lsid")))
                .toList();
    }

    private static BsonBinary idOf(BsonDocument session) {
        return session.getBinary("id");
    }
}

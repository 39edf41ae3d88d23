package io.locker.mongodb.guard;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.mongodb.ConnectionString;
import com.mongodb.MongoClientSettings;
import com.mongodb.MongoCommandException;
import com.mongodb.MongoNamespace;
import com.mongodb.WriteConcern;
import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import com.mongodb.client.MongoCollection;
import com.mongodb.client.model.Filters;
import com.mongodb.client.model.Updates;
import com.mongodb.event.CommandListener;
import com.mongodb.event.CommandStartedEvent;
import io.locker.api.FencingToken;
import io.locker.guards.Offer;
import io.locker.guards.StaleTokenException;
import io.locker.mongodb.MongoTestStore;
import io.locker.testsupport.server.MongoLaunchConfig;
import io.locker.testsupport.server.TestServers;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import org.bson.Document;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("ci")
final class MongoDocumentGuardTest {
    @AutoClose
    private final MongoTestStore place = MongoTestStore.shared();

    private final MongoCollection<Document> orders = place.collection();
    private final MongoDocumentGuard<Document> guard =
            new MongoDocumentGuard<>(orders.withWriteConcern(WriteConcern.UNACKNOWLEDGED));

    MongoDocumentGuardTest() {
        orders.insertMany(List.of(new Document("_id", 1), new Document("_id", 2)));
    }

    private static Offer offer(long token) {
        return new Offer("orders", new FencingToken(token));
    }

    private Optional<Document> write(Object id, long token) {
        return guard.update(id, Updates.push("writers", token), offer(token));
    }

    private List<Long> writers(int id) {
        return Objects.requireNonNull(orders.find(Filters.eq(id)).first()).getList("writers", Long.class);
    }

    @ParameterizedTest
    @ValueSource(longs = {9_999, Long.MAX_VALUE - 1})
    void aStaleHolderCannotWriteAfterALaterOneHasRead(long earlier) {
        write(1, earlier);
        write(1, earlier);
        assertThat(guard.read(1, offer(earlier + 1))).isPresent();

        assertThatThrownBy(() -> write(1, earlier))
                .isInstanceOfSatisfying(
                        StaleTokenException.class,
                        e -> assertThat(e.seen().value()).isEqualTo(earlier + 1));
        assertThatThrownBy(() -> guard.read(1, offer(earlier))).isInstanceOf(StaleTokenException.class);
        assertThat(writers(1)).containsExactly(earlier, earlier);
        assertThat(write(2, earlier)).isPresent();
    }

    @Test
    void aMissingDocumentIsNotCreated() {
        assertThat(write(3, 2_000)).isEmpty();
        assertThat(orders.countDocuments()).isEqualTo(2);
    }

    @Test
    void onAReplicaSetOnlyTheFirstCallSendsAnExtraRequest() {
        List<String> commands = new CopyOnWriteArrayList<>();
        MongoClientSettings settings = MongoClientSettings.builder()
                .applyConnectionString(new ConnectionString(
                        TestServers.shared(MongoLaunchConfig.PLAIN).url()))
                .addCommandListener(new CommandListener() {
                    @Override
                    public void commandStarted(CommandStartedEvent event) {
                        commands.add(event.getCommandName());
                    }
                })
                .build();
        try (MongoClient client = MongoClients.create(settings)) {
            MongoNamespace name = orders.getNamespace();
            MongoDocumentGuard<Document> counted = new MongoDocumentGuard<>(
                    client.getDatabase(name.getDatabaseName()).getCollection(name.getCollectionName()));

            assertThat(counted.read(1, offer(2_000))).isPresent();
            assertThat(counted.update(2, Updates.set("paid", true), offer(2_000)))
                    .isPresent();

            assertThat(commands).containsExactly("explain", "findAndModify", "findAndModify");
        }
    }

    @Test
    void anIdIsNeverTakenForAQuery() {
        assertThat(write(new Document("$gt", 0), 2_000)).isEmpty();
    }

    @Test
    void anUpdateCannotLowerTheToken() {
        write(1, 3_000);

        assertThatThrownBy(() -> guard.update(1, Updates.unset(MongoDocumentGuard.FIELD), offer(3_000)))
                .isInstanceOf(MongoCommandException.class);
        assertThatThrownBy(() -> write(1, 2_000)).isInstanceOf(StaleTokenException.class);
    }

    @Test
    void racingWritersSucceedOnlyInTokenOrder() throws Exception {
        ExecutorService threads = Executors.newFixedThreadPool(8);

        threads.invokeAll(IntStream.range(0, 64)
                .mapToObj(i -> Executors.callable(() -> {
                    write(1, 2_000L + (i ^ 7));
                }))
                .toList());
        threads.shutdown();

        assertThat(writers(1)).isSorted().endsWith(2_063L);
    }
}

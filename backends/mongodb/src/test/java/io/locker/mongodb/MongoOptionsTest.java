package io.locker.mongodb;

import static io.locker.api.AcquireOptions.within;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.mongodb.MongoClientSettings;
import com.mongodb.ReadConcern;
import com.mongodb.ReadPreference;
import com.mongodb.ServerApi;
import com.mongodb.ServerApiVersion;
import com.mongodb.WriteConcern;
import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import com.mongodb.client.MongoDatabase;
import com.mongodb.event.CommandListener;
import com.mongodb.event.CommandStartedEvent;
import io.locker.Locker;
import io.locker.api.BackendUnavailableException;
import io.locker.spi.VersionedStore;
import io.locker.testkit.Await;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import org.bson.BsonDocument;
import org.bson.Document;
import org.bson.codecs.StringCodec;
import org.bson.codecs.configuration.CodecRegistries;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Locks on an application's own client, whose settings are as weak as they can be. */
@Tag("ci")
final class MongoOptionsTest {
    private final Queue<BsonDocument> commands = new ConcurrentLinkedQueue<>();

    @AutoClose
    private final MongoTestStore place = MongoTestStore.shared();

    @AutoClose
    private final MongoClient client = MongoClients.create(MongoClientSettings.builder()
            .applyToClusterSettings(cluster -> cluster.hosts(place.console()
                            .getClusterDescription()
                            .getClusterSettings()
                            .getHosts())
                    .requiredReplicaSetName("locks"))
            .writeConcern(WriteConcern.UNACKNOWLEDGED)
            .readPreference(ReadPreference.secondary())
            .readConcern(ReadConcern.AVAILABLE)
            .retryWrites(true)
            .codecRegistry(CodecRegistries.fromCodecs(new StringCodec()))
            .serverApi(ServerApi.builder()
                    .version(ServerApiVersion.V1)
                    .strict(true)
                    .build())
            .addCommandListener(new CommandListener() {
                @Override
                public void commandStarted(CommandStartedEvent event) {
                    commands.add(event.getCommand().clone());
                }
            })
            .build());

    private Locker open() {
        MongoOptions options =
                MongoOptions.defaults().withDatabase(MongoTestStore.DATABASE).withCollection(place.name());
        return Locker.using(options.open(client, MongoTestStore.TIMEOUT), MongoTestStore.PATIENT);
    }

    private MongoConnection connection() {
        return new MongoConnection(
                password -> client,
                place.collection().getNamespace(),
                MongoTestStore.request(place.address(), MongoTestStore.TIMEOUT));
    }

    private List<BsonDocument> sent(String name) {
        return commands.stream()
                .filter(command -> command.getFirstKey().equals(name))
                .toList();
    }

    @Test
    void theClientsSettingsDoNotWeakenTheRequests() throws Exception {
        try (Locker one = open();
                Locker other = Locker.open(place.address(), MongoTestStore.PATIENT)) {
            MongoTestStore.takeTurns(other, one);
            Await.until("the change stream is open", () -> !sent("getMore").isEmpty());
        }
        try (VersionedStore store =
                MongoStore.open(connection(), MongoTestStore.request(place.address(), MongoTestStore.TIMEOUT), true)) {
            assertThat(store.get("f", MongoTestStore.TIMEOUT)).isPresent();
        }

        assertThat(sent("findAndModify")).isNotEmpty().allSatisfy(write -> {
            assertThat(write.get("writeConcern")).isEqualTo(BsonDocument.parse("{w: 'majority', j: true}"));
            assertThat(write).doesNotContainKey("txnNumber");
        });
        assertThat(sent("find"))
                .filteredOn(read -> read.getDocument("projection").containsKey("value"))
                .isNotEmpty()
                .allSatisfy(read ->
                        assertThat(read.get("readConcern")).isEqualTo(BsonDocument.parse("{level: 'linearizable'}")));
        assertThat(commands).noneMatch(command -> command.containsKey("$readPreference"));
    }

    @Test
    void aLaterClientOpensWithThreeRequestsAndReadsWithOne() {
        place.open().close();

        try (VersionedStore store =
                MongoStore.open(connection(), MongoTestStore.request(place.address(), MongoTestStore.TIMEOUT), false)) {
            assertThat(commands).hasSize(3);
            assertThat(store.changeFeed()).isPresent();
            assertThat(store.get("lmissing", MongoTestStore.TIMEOUT)).isEmpty();
            assertThat(commands).hasSize(4);
        }
    }

    @Test
    void theClientStaysOpenAndUnchanged() throws Exception {
        try (Locker locker = open()) {
            Await.until("the locker is suspended", locker::suspend);
            locker.lock("a").acquire(within(Await.SOON)).close();
        }

        MongoDatabase database = client.getDatabase(MongoTestStore.DATABASE);
        assertThat(database.getWriteConcern()).isEqualTo(WriteConcern.UNACKNOWLEDGED);
        assertThat(database.getTimeout(TimeUnit.SECONDS)).isNull();
        assertThat(database.withCodecRegistry(MongoClientSettings.getDefaultCodecRegistry())
                        .runCommand(new Document("ping", 1)))
                .containsKey("ok");
    }

    @Test
    void aClosedClientIsReportedAsUnavailable() {
        client.close();

        assertThatThrownBy(this::open).isInstanceOf(BackendUnavailableException.class);
    }
}

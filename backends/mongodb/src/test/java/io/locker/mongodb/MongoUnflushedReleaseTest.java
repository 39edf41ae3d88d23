package io.locker.mongodb;

import static org.assertj.core.api.Assertions.assertThat;

import com.mongodb.ConnectionString;
import com.mongodb.MongoClientSettings;
import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import com.mongodb.event.CommandListener;
import com.mongodb.event.CommandStartedEvent;
import io.locker.Locker;
import io.locker.api.Hold;
import io.locker.testsupport.server.MongoLaunchConfig;
import io.locker.testsupport.server.TestServer;
import io.locker.testsupport.server.TestServers;
import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.bson.BsonDocument;
import org.bson.BsonValue;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The write concerns that a client sends. */
@Tag("ci")
final class MongoUnflushedReleaseTest {
    private static final BsonDocument UNFLUSHED = BsonDocument.parse("{w: 1, j: false}");

    private final Queue<BsonValue> concerns = new ConcurrentLinkedQueue<>();

    @Test
    void onlyAnUncontendedReleaseWaitsForNoFlush() throws Exception {
        try (MongoTestStore place = MongoTestStore.shared();
                MongoClient client = recordingClient(place);
                Locker locker = open(place, client);
                Locker other = Locker.open(place.address(), MongoTestStore.PATIENT)) {
            MongoTestStore.takeTurns(locker, other);
            try (Hold hold = locker.lock("value").tryAcquire().orElseThrow()) {
                hold.attach("text", Duration.ofHours(1));
            }
            Hold hold = locker.lock("alone").tryAcquire().orElseThrow();
            assertThat(concerns).containsOnly(BsonDocument.parse("{w: 'majority', j: true}"));

            hold.close();

            assertThat(concerns).containsOnlyOnce(UNFLUSHED);
        }
    }

    @Test
    @Tag("slow")
    void aStandaloneServerFlushesEveryRelease() {
        try (TestServer server = TestServers.own(MongoLaunchConfig.STANDALONE);
                MongoTestStore place = new MongoTestStore(server.url());
                MongoClient client = recordingClient(place);
                Locker locker = open(place, client)) {
            locker.lock("alone").tryAcquire().orElseThrow().close();

            assertThat(concerns).containsOnly(BsonDocument.parse("{w: 1, j: true}"));
        }
    }

    private static Locker open(MongoTestStore place, MongoClient client) {
        MongoOptions options =
                MongoOptions.defaults().withDatabase(MongoTestStore.DATABASE).withCollection(place.name());
        return Locker.using(options.open(client, MongoTestStore.TIMEOUT), MongoTestStore.PATIENT);
    }

    private MongoClient recordingClient(MongoTestStore place) {
        return MongoClients.create(MongoClientSettings.builder()
                .applyConnectionString(new ConnectionString(place.address().replaceFirst("\\?.*", "")))
                .addCommandListener(new CommandListener() {
                    @Override
                    public void commandStarted(CommandStartedEvent event) {
                        if (event.getCommand().get("writeConcern") instanceof BsonDocument concern) {
                            concerns.add(concern.clone());
                        }
                    }
                })
                .build());
    }
}

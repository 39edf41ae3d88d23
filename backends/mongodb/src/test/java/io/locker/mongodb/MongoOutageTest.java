package io.locker.mongodb;

import static io.locker.testsupport.server.MongoLaunchConfig.DEFAULT_ELECTION_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;

import com.mongodb.client.ClientSession;
import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import com.mongodb.client.model.Filters;
import com.mongodb.client.model.Updates;
import com.mongodb.client.result.UpdateResult;
import io.locker.testsupport.outage.BlockedWrites;
import io.locker.testsupport.outage.OutageCluster;
import io.locker.testsupport.outage.OutageContract;
import io.locker.testsupport.outage.PasswordLogin;
import io.locker.testsupport.outage.ReplicatedServer;
import io.locker.testsupport.outage.StuckLock;
import io.locker.testsupport.server.FaultProxy;
import io.locker.testsupport.server.MongoLaunchConfig;
import io.locker.testsupport.server.ServerLaunchConfig;
import io.locker.testsupport.server.TestServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Optional;
import org.bson.Document;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

@Tag("ci")
final class MongoOutageTest extends OutageContract {
    @TempDir
    private static Path folder;

    @AutoClose
    private static @Nullable MongoSecuredServer secured;

    @Override
    protected ServerLaunchConfig server() {
        return MongoLaunchConfig.PLAIN;
    }

    /** The pool, and the driver's two monitors. */
    @Override
    protected int connectionLimit() {
        return 12;
    }

    @Override
    protected BlockedWrites blockWrites(TestServer server, FaultProxy proxy) {
        MongoTestStore place = new MongoTestStore(server.url());
        place.administer(new Document("fsync", 1).append("lock", true));
        return () -> {
            place.administer(new Document("fsyncUnlock", 1));
            place.close();
        };
    }

    @Override
    protected Optional<PasswordLogin> passwordLogin(TestServer unused) {
        try {
            secured = new MongoSecuredServer(folder);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        String address = secured.addUser("app", MongoSecuredServer.PRIVILEGES);
        return Optional.of(new PasswordLogin(address, secured.port(), MongoSecuredServer.PASSWORD));
    }

    /**
     * A primary steps down once its secondary has been silent for the election timeout, and may then lose the election.
     * The timeout rises only after the first election, which waits for it too.
     */
    @Override
    protected Optional<ReplicatedServer> startReplicated() {
        ReplicatedServer server = ReplicatedServer.of(MongoLaunchConfig.startCluster(2, DEFAULT_ELECTION_TIMEOUT));
        try (MongoTestStore primary = new MongoTestStore(server.address())) {
            Document config =
                    primary.administer(new Document("replSetGetConfig", 1)).get("config", Document.class);
            config.get("settings", Document.class).append("electionTimeoutMillis", 600_000);
            primary.administer(new Document("replSetReconfig", config).append("force", true));
        }
        return Optional.of(server);
    }

    @Override
    protected Optional<OutageCluster> startCluster() {
        return Optional.of(OutageCluster.of(MongoLaunchConfig.startCluster(3, DEFAULT_ELECTION_TIMEOUT)));
    }

    /** An open transaction has changed the documents of all present locks. */
    @Override
    protected Optional<StuckLock.Fault> stuckLock(TestServer server) {
        return Optional.of(name -> {
            MongoClient console = MongoClients.create(server.url());
            ClientSession session = console.startSession();
            session.startTransaction();
            UpdateResult result = console.getDatabase("locker")
                    .getCollection("locker")
                    .updateMany(session, Filters.regex("_id", "^l"), Updates.set("note", 1));
            assertThat(result.getModifiedCount()).isPositive();
            return () -> {
                session.close();
                console.close();
            };
        });
    }
}

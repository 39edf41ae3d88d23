package io.locker.cli.process;

import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import io.locker.testsupport.server.MongoLaunchConfig;
import io.locker.testsupport.server.TestServers;
import java.util.List;
import java.util.UUID;
import org.bson.Document;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;

/** The command on MongoDB, as a user with a password. */
@Tag("ci")
final class MongoCommandTest extends VersionedStoreCommandTest {
    private final String server = TestServers.shared(MongoLaunchConfig.PLAIN).url();
    private final String database = UUID.randomUUID().toString();

    @BeforeEach
    void createTheUser() {
        try (MongoClient client = MongoClients.create(server)) {
            client.getDatabase(database)
                    .runCommand(new Document("createUser", "me")
                            .append("pwd", secret())
                            .append("roles", List.of("readWrite")));
        }
    }

    @Override
    String at() {
        return server.replace("//", "//me:" + secret() + "@") + "/" + database;
    }

    @Override
    String secret() {
        return "hush-hush";
    }
}

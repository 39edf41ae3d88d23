package io.locker.mongodb;

import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import com.mongodb.client.MongoDatabase;
import io.locker.testsupport.server.MongoLaunchConfig;
import io.locker.testsupport.server.TestServer;
import io.locker.testsupport.server.TestServers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import org.bson.Document;

/** A replica set with one member that requires a login, and whose users have privileges on {@code shop.locker} only. */
final class MongoSecuredServer implements AutoCloseable {
    static final String PASSWORD = "secret";

    /** The privileges that the manual lists. */
    static final List<String> PRIVILEGES = List.of("find", "insert", "update", "remove", "listIndexes", "changeStream");

    private final TestServer server;
    private final MongoClient root;

    /** Starts the server with further flags, and keeps its key in the folder. */
    MongoSecuredServer(Path folder, String... flags) throws IOException {
        Path key = Files.writeString(folder.resolve("members.key"), "keyOfTheMembers");
        Files.setPosixFilePermissions(key, PosixFilePermissions.fromString("rw-------"));
        server =
                TestServers.own(MongoLaunchConfig.PLAIN.with("--keyFile=" + key).with(flags));
        try (MongoClient first = MongoClients.create(server.url())) {
            first.getDatabase("admin").runCommand(user("root", "root"));
        }
        root = MongoClients.create(server.url().replace("//", "//root:" + PASSWORD + "@"));
    }

    private static Document user(String name, String role) {
        return new Document("createUser", name).append("pwd", PASSWORD).append("roles", List.of(role));
    }

    /** Creates a user, and returns its address without a password. */
    String addUser(String name, List<String> privileges) {
        Map<String, ?> privilege =
                Map.of("resource", Map.of("db", "shop", "collection", "locker"), "actions", privileges);
        MongoDatabase shop = root.getDatabase("shop");
        shop.runCommand(new Document("createRole", name)
                .append("privileges", List.of(privilege))
                .append("roles", List.of()));
        shop.runCommand(user(name, name));
        return server.url().replace("//", "//" + name + "@") + "/shop";
    }

    void changePassword(String user, String password) {
        root.getDatabase("shop").runCommand(new Document("updateUser", user).append("pwd", password));
    }

    int port() {
        return server.port();
    }

    @Override
    public void close() {
        root.close();
        server.close();
    }
}

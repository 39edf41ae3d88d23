package io.locker.compatibility.clients;

import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import com.mongodb.client.MongoCollection;
import com.mongodb.client.model.Filters;
import io.locker.testsupport.server.MongoLaunchConfig;
import io.locker.testsupport.server.TestServer;
import io.locker.testsupport.server.TestServers;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.bson.Document;

/**
 * Passes new names between two versions. A visitor takes them, and deletes their keys as it closes. A resident, which
 * has not read the revision floor since, then takes them again. The floor begins far beyond the time of day, which
 * would otherwise make tokens rise despite a wrong protocol.
 */
public final class FloorCheck {
    private static final long FLOOR = 1L << 52;
    private static final int ROUNDS = 4;
    private static final int NAMES = 16;

    /** The resident takes this lock before each visitor, whose revisions therefore exceed all that it knows. */
    private static final String BATON = "baton";

    /** The keys of the names that begin with "name/". */
    private static final String KEYS = "^ldpgmqp9f";

    /** A client of one version. */
    public interface Client extends AutoCloseable {
        /** Acquires and releases a lock, and returns its token. */
        long take(String name) throws InterruptedException;

        @Override
        void close();
    }

    private final MongoCollection<Document> collection;
    private final String address;
    private final Map<String, Long> tokens = new ConcurrentHashMap<>();

    private FloorCheck(MongoClient console, String server) {
        String name = "floor-" + UUID.randomUUID();
        collection = console.getDatabase("locker").getCollection(name);
        address = server + "/locker?collection=" + name;
    }

    /** Takes the checkouts of the release and of today. */
    public static void main(String[] args) throws Exception {
        try (TestServer server = TestServers.own(MongoLaunchConfig.PLAIN);
                MongoClient console = MongoClients.create(server.url());
                VersionLoader released = new VersionLoader(Path.of(args[0]));
                VersionLoader today = new VersionLoader(Path.of(args[1]))) {
            System.out.println(
                    "resident=today risingTokens=" + new FloorCheck(console, server.url()).run(today, released));
            System.out.println(
                    "resident=released risingTokens=" + new FloorCheck(console, server.url()).run(released, today));
        }
    }

    /** Returns how many tokens followed the deletion of their key. */
    private int run(ClassLoader residentVersion, ClassLoader visitorVersion) throws Exception {
        collection.insertOne(new Document("_id", "f")
                .append("value", "locker 1 0 " + FLOOR + " 0")
                .append("version", UUID.randomUUID().toString())
                .append("subscribers", List.of()));
        try (Client resident = open(residentVersion)) {
            for (int round = 0; round < ROUNDS; round++) {
                String prefix = "name/" + round + "/";
                List<String> names =
                        IntStream.range(0, NAMES).mapToObj(i -> prefix + i).toList();
                take(resident, BATON);
                visit(visitorVersion, names);
                takeAtOnce(resident, names);
            }
            return ROUNDS * NAMES;
        } finally {
            collection.drop();
        }
    }

    private void visit(ClassLoader version, List<String> names) throws Exception {
        long keysOfResident = collection.countDocuments(Filters.regex("_id", KEYS));
        try (Client visitor = open(version)) {
            take(visitor, BATON);
            takeAtOnce(visitor, names);
        }
        if (collection.countDocuments(Filters.regex("_id", KEYS)) > keysOfResident) {
            throw new IllegalStateException("The visitor has not deleted its keys, so the check proves nothing.");
        }
    }

    private Client open(ClassLoader version) throws ReflectiveOperationException {
        Thread.currentThread().setContextClassLoader(version);
        return (Client) version.loadClass(LockerClient.class.getName())
                .getConstructor(String.class)
                .newInstance(address);
    }

    private void takeAtOnce(Client client, List<String> names) throws Exception {
        List<Callable<Long>> callers = new ArrayList<>();
        names.forEach(name -> callers.add(() -> take(client, name)));
        ExecutorService threads = Executors.newFixedThreadPool(names.size());
        try {
            for (Future<Long> caller : threads.invokeAll(callers)) {
                caller.get();
            }
        } finally {
            threads.shutdown();
        }
    }

    private long take(Client client, String name) throws InterruptedException {
        long token = client.take(name);
        Long last = tokens.put(name, token);
        if (last != null && token <= last) {
            throw new IllegalStateException(
                    "The token did not rise. name=" + name + " token=" + token + " last=" + last);
        }
        return token;
    }
}

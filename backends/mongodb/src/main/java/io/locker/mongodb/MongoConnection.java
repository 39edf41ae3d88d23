package io.locker.mongodb;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import com.mongodb.ClientSessionOptions;
import com.mongodb.MongoClientSettings;
import com.mongodb.MongoNamespace;
import com.mongodb.ReadPreference;
import com.mongodb.client.ClientSession;
import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoDatabase;
import com.mongodb.connection.ServerDescription;
import com.mongodb.connection.ServerType;
import io.locker.api.LockException;
import io.locker.spi.BackendProvider.OpenRequest;
import io.locker.spi.TimeSource;
import io.locker.versioned.Attempt;
import io.locker.versioned.StoreRunner;
import io.locker.versioned.StoreRunner.Kind;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import org.bson.BsonDocument;
import org.bson.Document;
import org.jspecify.annotations.Nullable;

/**
 * Sends commands to the primary. The driver passes a command on as it is: it adds none of the client's concerns, and
 * repeats at most one that the server {@linkplain MongoErrors#wasNotAdmitted has not run}. This class is thread-safe.
 *
 * <p>A client that knows no primary first sends a {@code ping}. The driver reports a timeout alike before and after it
 * has sent a command. Without the {@code ping}, each write during an outage would have an unknown outcome.
 *
 * <p>Locker sends every request with {@code runCommand}, so the read and write concerns of an application's client
 * cannot weaken it. Locker does not use MongoDB's retryable writes. They are a setting of the whole client, and
 * standalone servers lack them. Locker's protocol must handle writes with an unknown outcome anyway.
 */
final class MongoConnection implements AutoCloseable {
    private static final int REQUEST_THREADS = 6;
    private static final int HEARTBEAT_THREADS = 2;

    /** The maximum number of commands in progress, which also limits what they take from an application's pool. */
    static final int THREADS = REQUEST_THREADS + HEARTBEAT_THREADS;

    /** More than the driver's default pool. A smaller pool, such as Locker's own, limits how many are sent. */
    private static final int MAX_PINGS = 128;

    private static final ClientSessionOptions WITHOUT_CAUSALITY =
            ClientSessionOptions.builder().causallyConsistent(false).build();

    /** A client with its view of the locks' database. Each new view would have to look up its codecs again. */
    private record Client(MongoClient driver, MongoDatabase locks) {
        MongoDatabase database(String name, Duration timeout) {
            return (name.equals(locks.getName()) ? locks : view(driver, name))
                    .withTimeout(timeout.toMillis(), MILLISECONDS);
        }
    }

    private final MongoClientSource source;
    private final MongoNamespace namespace;
    private final TimeSource time;
    private final StoreRunner runner;
    private final ReentrantLock loginLock = new ReentrantLock();

    /** The ids of the sessions in which abortable commands run. */
    private final Map<Object, BsonDocument> abortable = new ConcurrentHashMap<>();

    private volatile @Nullable Client latest;
    private volatile boolean loggedIn;
    private volatile boolean closed;

    MongoConnection(MongoClientSource source, MongoNamespace namespace, OpenRequest request) {
        this.source = source;
        this.namespace = namespace;
        time = request.time();
        runner = new StoreRunner("mongodb", request, REQUEST_THREADS, HEARTBEAT_THREADS);
        runner.probePoolWith(
                MAX_PINGS, attempt -> Optional.ofNullable(latest).ifPresent(client -> ping(client, attempt)));
    }

    /** Returns a connection with a client of its own, which connects at the first command. */
    static MongoConnection to(MongoAddress address, OpenRequest request) {
        return new MongoConnection(
                new MongoClientSource.Owned(address, request.requestTimeout()), address.namespace(), request);
    }

    StoreRunner runner() {
        return runner;
    }

    MongoNamespace namespace() {
        return namespace;
    }

    /** Returns what the driver knows of the servers. No I/O. */
    List<ServerDescription> servers() {
        Client client = latest;
        return client == null
                ? List.of()
                : client.driver.getClusterDescription().getServerDescriptions();
    }

    /** Returns whether the servers are known to be routers. A load balancer has only routers behind it. No I/O. */
    boolean isBehindRouter() {
        return servers().stream()
                .anyMatch(server -> server.isShardRouter() || server.getType() == ServerType.LOAD_BALANCER);
    }

    /** Returns the database with the given timeout, without logging in; empty until a command has done so. */
    Optional<MongoDatabase> database(Duration timeout) {
        return Optional.ofNullable(loggedIn ? latest : null)
                .map(client -> client.database(namespace.getDatabaseName(), timeout));
    }

    private static MongoDatabase view(MongoClient client, String name) {
        return client.getDatabase(name)
                .withCodecRegistry(MongoClientSettings.getDefaultCodecRegistry())
                .withReadPreference(ReadPreference.primary());
    }

    /** Runs a command that changes nothing in the database {@code admin}, through the runner. */
    BsonDocument readAdmin(String command) {
        return runner.read(attempt -> send("admin", new Document(command, 1), attempt));
    }

    /** Sends a command to the database of the locks, and returns its response. */
    BsonDocument send(Document command, Attempt attempt) {
        return send(namespace.getDatabaseName(), command, attempt);
    }

    BsonDocument send(String database, Document command, Attempt attempt) {
        return send(
                attempt,
                client -> client.database(database, attempt.remaining()).runCommand(command, BsonDocument.class));
    }

    /** Sends a command to the database of the locks, so that {@link #abort} can end it by an equal key. */
    BsonDocument sendAbortable(Object key, Document command, Attempt attempt) {
        return send(attempt, client -> {
            MongoDatabase database = client.database(namespace.getDatabaseName(), attempt.remaining());
            if (client.driver.getClusterDescription().getLogicalSessionTimeoutMinutes() == null) {
                return database.runCommand(command, BsonDocument.class);
            }
            try (ClientSession session = client.driver.startSession(WITHOUT_CAUSALITY)) {
                BsonDocument id = session.getServerSession().getIdentifier();
                abortable.put(key, id);
                try {
                    return database.runCommand(session, command, BsonDocument.class);
                } finally {
                    if (!abortable.remove(key, id)) {
                        // The driver must not reuse the session, or a late abort would end another command.
                        session.getServerSession().markDirty();
                    }
                }
            }
        });
    }

    /**
     * Kills the session of a command in progress, which needs no privilege. Returns false if there is none.
     *
     * <p>Atlas Flex and a strict Stable API refuse {@code killSessions}. The command then keeps its connection, so a
     * blocked lock occupies two.
     */
    boolean abort(Object key, Duration timeout) {
        BsonDocument id = abortable.remove(key);
        if (id != null) {
            runner.run(Kind.WRITE, timeout, attempt -> send(new Document("killSessions", List.of(id)), attempt));
        }
        return id != null;
    }

    private BsonDocument send(Attempt attempt, Function<Client, BsonDocument> command) {
        attempt.notSent();
        attempt.describeTimeout(() -> errors().noResponse(null));
        Client client = readyClient(attempt);
        try {
            attempt.sending();
            return command.apply(client);
        } catch (RuntimeException e) {
            if (MongoErrors.wasNotAdmitted(e)) {
                // No statement has run, so even a batch may be sent again.
                attempt.notSent();
            }
            LockException failure = errors().translate(e, attempt);
            if (MongoErrors.needsNewConnection(e)) {
                loggedIn = false;
                throw attempt.retry(failure);
            }
            throw failure;
        }
    }

    /** Returns a client that is logged in and knows a server, so that a write is not lost in search of one. */
    private Client readyClient(Attempt attempt) {
        Client client = clientIfReady();
        if (client != null) {
            return client;
        }
        if (!time.take(time.nanos() + attempt.remaining().toNanos(), loginLock)) {
            throw errors().noResponse(null);
        }
        try {
            client = clientIfReady();
            return client != null ? client : logIn(attempt);
        } finally {
            loginLock.unlock();
        }
    }

    private @Nullable Client clientIfReady() {
        Client client = loggedIn ? latest : null;
        return client != null && client.driver.getClusterDescription().hasWritableServer() ? client : null;
    }

    private Client logIn(Attempt attempt) {
        loggedIn = false;
        String password = source.password();
        attempt.loggingIn(password);
        try {
            MongoClient driver = source.client(password);
            Client client = new Client(driver, view(driver, namespace.getDatabaseName()));
            latest = client;
            ping(client, attempt);
            loggedIn = true;
            return client;
        } catch (RuntimeException e) {
            LockException failure = errors().translate(e, attempt);
            if (MongoErrors.isRefusal(failure)) {
                source.disconnect();
                throw attempt.loginRefused(failure);
            }
            throw MongoErrors.lostServer(e) ? attempt.retry(failure) : failure;
        } finally {
            if (closed) {
                source.disconnect();
            }
        }
    }

    private void ping(Client client, Attempt attempt) {
        client.database(namespace.getDatabaseName(), attempt.remaining()).runCommand(new Document("ping", 1));
    }

    MongoErrors errors() {
        return new MongoErrors(namespace, servers(), source);
    }

    /** Closes the connections, unless they are the application's. The next command connects again. */
    void suspend() {
        loggedIn = false;
        latest = null;
        source.disconnect();
    }

    @Override
    public void close() {
        closed = true;
        runner.close();
        suspend();
    }
}

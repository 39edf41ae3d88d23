package io.locker.mongodb;

import static io.locker.api.AcquireOptions.within;
import static org.assertj.core.api.Assertions.assertThat;

import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import com.mongodb.client.MongoCollection;
import com.mongodb.client.MongoDatabase;
import com.mongodb.client.model.Filters;
import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.api.Hold;
import io.locker.spi.BackendProvider.OpenRequest;
import io.locker.spi.BackendUri;
import io.locker.spi.StoreBackend;
import io.locker.spi.TimeSource;
import io.locker.spi.VersionedStore;
import io.locker.testkit.Await;
import io.locker.testkit.VersionedStoreSubject;
import io.locker.testkit.contract.LockSubject;
import io.locker.testkit.contract.VersionedLockSubject;
import io.locker.testsupport.server.FaultProxy;
import io.locker.testsupport.server.MongoLaunchConfig;
import io.locker.testsupport.server.TestServers;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Future;
import org.bson.Document;

/** One test's own collection on a server. */
public final class MongoTestStore implements VersionedStoreSubject {
    static final String DATABASE = "tests";
    static final Duration TIMEOUT = Await.SOON;
    static final LockerOptions PATIENT = LockerOptions.defaults()
            .withLease(Duration.ofMinutes(2))
            .withRequestTimeout(TIMEOUT)
            .withKeptLocks(false);

    private final String url;
    private final String name = "c" + UUID.randomUUID();
    private final MongoClient console;

    MongoTestStore(String url) {
        this.url = url;
        console = MongoClients.create(url);
    }

    /**
     * Returns a collection on the replica set that all tests share.
     *
     * @return the store
     */
    public static MongoTestStore shared() {
        return new MongoTestStore(TestServers.shared(MongoLaunchConfig.PLAIN).url());
    }

    /**
     * Returns the address for Locker.
     *
     * @return the address
     */
    public String address() {
        return url + "/" + DATABASE + "?collection=" + name;
    }

    /**
     * Returns a client for the test's own requests.
     *
     * @return the client
     */
    public MongoClient console() {
        return console;
    }

    /**
     * Returns the collection, for the test's own requests.
     *
     * @return the collection
     */
    public MongoCollection<Document> collection() {
        return database().getCollection(name);
    }

    MongoDatabase database() {
        return console.getDatabase(DATABASE);
    }

    int port() {
        return URI.create(url).getPort();
    }

    String addressThrough(FaultProxy proxy) {
        return address().replace(":" + port(), ":" + proxy.port());
    }

    String name() {
        return name;
    }

    boolean exists() {
        return database().listCollections().filter(Filters.eq("name", name)).first() != null;
    }

    static OpenRequest request(String address, Duration timeout) {
        return new OpenRequest(BackendUri.parse(address), timeout, TimeSource.system());
    }

    static StoreBackend open(String address, Duration timeout) {
        return (StoreBackend) new MongoBackendProvider().open(request(address, timeout));
    }

    static VersionedStore connect(String address) {
        return MongoBackendProvider.store(request(address, TIMEOUT), false);
    }

    StoreBackend open() {
        return open(address(), TIMEOUT);
    }

    @Override
    public VersionedStore connect(TimeSource time) {
        return MongoBackendProvider.store(new OpenRequest(BackendUri.parse(address()), TIMEOUT, time), false);
    }

    /** Takes a lock as a user does, and hands it to a waiter. */
    static void takeTurns(String address) throws Exception {
        try (Locker one = Locker.open(address, PATIENT);
                Locker other = Locker.open(address, PATIENT)) {
            takeTurns(one, other);
        }
    }

    static void takeTurns(Locker holder, Locker waiter) throws Exception {
        Hold first = holder.lock("a").acquire(within(Await.SOON));
        Future<Hold> second = waiter.lock("a").acquireAsync(within(Await.EVENTUALLY));
        Await.until("a waiter", () -> !holder.lock("a").inspect().waiters().isEmpty());
        first.close();
        try (Hold next = Await.get(second)) {
            assertThat(next.token()).isGreaterThan(first.token());
        }
    }

    /** Makes the server treat the next commands of this kind as the fail point {@code failCommand} describes. */
    void failNext(String application, String command, Map<String, ?> how) {
        failNext(1, application, command, how);
    }

    void failNext(int times, String application, String command, Map<String, ?> how) {
        Document data =
                new Document(how).append("failCommands", List.of(command)).append("appName", application);
        administer(new Document("configureFailPoint", "failCommand")
                .append("mode", Map.of("times", times))
                .append("data", data));
    }

    Document administer(Document command) {
        return console.getDatabase("admin").runCommand(command);
    }

    LockSubject lockSubject() {
        return new VersionedLockSubject(this) {
            @Override
            public Optional<String> address() {
                return Optional.of(MongoTestStore.this.address());
            }
        };
    }

    @Override
    public void close() {
        console.close();
    }
}

package io.locker.houserules;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.api.DistributedLock;
import io.locker.api.Hold;
import io.locker.api.LimitReachedException;
import io.locker.merging.WorkClaimSender;
import io.locker.server.engine.ServerLimits;
import io.locker.spi.BackendProvider.OpenRequest;
import io.locker.spi.BackendUri;
import io.locker.spi.TimeSource;
import io.locker.spi.VersionedStore;
import io.locker.statemachine.StateMachineLimits;
import io.locker.testkit.Await;
import io.locker.testkit.ForwardingVersionedStore;
import io.locker.testsupport.versioned.MemoryVersionedServer;
import io.locker.versioned.VersionedBackend;
import java.io.IOException;
import java.lang.reflect.Field;
import java.nio.file.Files;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.IntUnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** {@code docs/reference/limits.md} has the figures of the code. */
final class LimitsPageTest {
    private static final String NONE = "no limit";
    private static final int MYSQL_PACKET_MIB = 64;
    private static final int KUBERNETES_VALUE = number("kubernetes.LeaseLayout", "MAX_VALUE_BYTES");

    private static final StateMachineLimits LOG = StateMachineLimits.defaults();
    private static final StateMachineLimits SERVER =
            (StateMachineLimits) constant("server.engine.ServerLimits", "TABLE");

    /** The length of the largest document of each store. */
    private static final List<Size> DOCUMENTS = List.of(
            new Size("Redis:", number("redis.store.RedisBackend", "MAX_DOCUMENT")),
            new Size("PostgreSQL:", number("jdbc.postgresql.PostgresBackend", "MAX_DOCUMENT")),
            new Size("`file:`", number("jdbc.file.FileBackend", "MAX_DOCUMENT")),
            new Size(
                    "MySQL:",
                    (MYSQL_PACKET_MIB << 20) / number("jdbc.mysql.ServerSettings", "PACKET_BYTES_PER_CHARACTER")),
            new Size("etcd:", number("etcd.EtcdBackend", "MAX_DOCUMENT")),
            new Size("ZooKeeper:", number("zookeeper.ZooKeeperBackend", "MAX_DOCUMENT")));

    /** The bytes of the largest value of each versioned store. */
    private static final List<Size> VALUES = List.of(
            new Size("MongoDB:", number("mongodb.MongoStore", "MAX_VALUE_BYTES")),
            new Size("JDBC:", number("jdbc.portable.ItemTable", "MAX_VALUE_BYTES")),
            new Size("DynamoDB:", number("dynamodb.DynamoDbStore", "MAX_VALUE_BYTES")),
            new Size("Kubernetes:", KUBERNETES_VALUE));

    private record Size(String backend, int size) {}

    /** Reads a constant that a backend otherwise reveals only with a running server. */
    private static Object constant(String type, String name) {
        try {
            Field field = Class.forName("io.locker." + type).getDeclaredField(name);
            field.setAccessible(true);
            return field.get(null);
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("The constant is missing. type=" + type + " name=" + name, e);
        }
    }

    private static int number(String type, String name) {
        return (Integer) constant(type, name);
    }

    private static String page() throws IOException {
        return Files.readString(Repository.here().root().resolve("docs/reference/limits.md"));
    }

    private static Locker onVersionedStore(int maxValueBytes) {
        TimeSource time = TimeSource.system();
        VersionedStore store = new ForwardingVersionedStore(new MemoryVersionedServer(time).connect(time)) {
            @Override
            public int maxValueBytes() {
                return maxValueBytes;
            }
        };
        OpenRequest request = new OpenRequest(BackendUri.parse("memory:"), Await.SOON, time);
        return Locker.using(
                VersionedBackend.open(store, request), LockerOptions.defaults().withRequestTimeout(Await.SOON));
    }

    private static int maxDocument(Locker locker) {
        try (locker) {
            return locker.capabilities().maxDocument();
        }
    }

    private static String figure(int limit) {
        return limit == Integer.MAX_VALUE ? NONE : String.format(Locale.ROOT, "%,d", limit);
    }

    private static String each(List<Size> backends, IntUnaryOperator limit) {
        return backends.stream()
                .map(one -> one.backend + " " + figure(limit.applyAsInt(one.size)))
                .collect(joining("<br>"));
    }

    /** Returns the three cells of the stores, for a limit that follows from the length of the largest document. */
    private static String byDocument(IntUnaryOperator limit) {
        return String.join(
                " | ",
                figure(limit.applyAsInt(maxDocument(Locker.open("memory:")))),
                each(DOCUMENTS, limit),
                each(VALUES, bytes -> limit.applyAsInt(maxDocument(onVersionedStore(bytes)))));
    }

    private static String onAllStores(String cell) {
        return String.join(" | ", cell, cell, cell);
    }

    /** Returns the two cells of the logs and the lock server. */
    private static String byTable(Function<StateMachineLimits, String> cell) {
        return cell.apply(LOG) + " | " + cell.apply(SERVER);
    }

    private static String row(String... cells) {
        return "| " + String.join(" | ", cells) + " |";
    }

    private static List<String> rowsOfOneLock() {
        return List.of(
                row(
                        "Waiters of one lock",
                        byDocument(
                                size -> StateMachineLimits.ofStore(size).lock().waiting()),
                        byTable(limits -> figure(limits.lock().waiting()))),
                row(
                        "Holders and waiters of one lock together",
                        byDocument(
                                size -> StateMachineLimits.ofStore(size).lock().claims()),
                        byTable(limits -> figure(limits.lock().claims()))),
                row(
                        "Bytes for the claims and the value of one lock",
                        NONE,
                        NONE,
                        each(VALUES, bytes -> bytes / 2),
                        NONE,
                        NONE),
                row(
                        "Waiters that `inspect()` lists",
                        onAllStores("all"),
                        "all",
                        figure(ServerLimits.defaults().ofConnection().names())),
                row(
                        "Bytes of a merged operation that another process can run",
                        byDocument(size -> WorkClaimSender.Limits.ofStore(size).claimBytes()),
                        byTable(limits -> figure(WorkClaimSender.Limits.OF_LOG_OR_SERVICE.claimBytes()))));
    }

    private static List<String> rowsOfClientsAndBackends() {
        return List.of(
                row(
                        "Waiters for permits or update mode that one client puts into the queue",
                        onAllStores(figure(number("client.WaiterBacklog", "WINDOW"))),
                        byTable(limits -> "all")),
                row(
                        "Holds and waits of one client",
                        onAllStores(figure(LockerOptions.defaults().maxClaims()) + " by default"),
                        byTable(limits -> figure(limits.session().claims()) + " for each lease")),
                row(
                        "Locks in use",
                        onAllStores(NONE),
                        byTable(limits -> figure(limits.table().locks()))),
                row(
                        "Sessions",
                        onAllStores(NONE),
                        byTable(limits -> figure(limits.table().sessions()))));
    }

    @Test
    void theTableHasExactlyTheLimitsOfTheCode() throws IOException {
        Stream<String> rows = page().lines()
                .filter(line -> line.startsWith("| ["))
                .map(line -> line.replaceFirst("\\[(.*?)]\\(#.*?\\)", "$1"));

        assertThat(rows)
                .containsExactlyInAnyOrderElementsOf(
                        Stream.concat(rowsOfOneLock().stream(), rowsOfClientsAndBackends().stream())
                                .toList());
    }

    @Test
    void theTextHasTheFiguresThatTheTableRestsOn() throws IOException {
        assertThat(page().replace('\n', ' '))
                .contains("`max_allowed_packet=" + MYSQL_PACKET_MIB + "M`")
                .contains("up to " + number("merging.MergeTurn", "ROUNDS") + " batches");
    }

    @Test
    void theReadersOfOneClientFillALockAtTheStatedFigure() throws Exception {
        try (Locker locker = onVersionedStore(KUBERNETES_VALUE);
                Hold writer = locker.lock("a").acquire()) {
            DistributedLock readers = locker.lock("a").shared();
            int limit = StateMachineLimits.ofStore(locker.capabilities().maxDocument())
                    .lock()
                    .waiting();
            List<CompletableFuture<Hold>> waiting =
                    Stream.generate(readers::acquireAsync).limit(limit).toList();
            Await.until("all readers wait", () -> readers.inspect().waiters().size() == limit);

            assertRefused(readers.acquireAsync(), "each thread that waits to read", "limit=" + limit);
            assertThat(waiting).noneMatch(CompletableFuture::isDone);
            assertThat(writer.isValid()).isTrue();
        }
    }

    @Test
    void theWritersOfOneClientFillItsLocalQueueAtTheSameFigure() throws Exception {
        try (Locker locker = onVersionedStore(KUBERNETES_VALUE);
                Hold first = locker.lock("a").acquire()) {
            int limit = StateMachineLimits.ofStore(locker.capabilities().maxDocument())
                    .lock()
                    .waiting();
            List<CompletableFuture<Hold>> waiting = Stream.generate(locker.lock("a")::acquireAsync)
                    .limit(limit + 1L)
                    .toList();
            Await.until("one is refused", () -> waiting.stream().anyMatch(CompletableFuture::isDone));

            assertThat(waiting)
                    .filteredOn(CompletableFuture::isDone)
                    .singleElement()
                    .satisfies(refused -> assertRefused(refused, "Too many threads", "limit=" + limit));
            assertThat(first.isValid()).isTrue();
        }
    }

    private static void assertRefused(CompletableFuture<Hold> acquire, String... words) {
        assertThat(acquire)
                .failsWithin(Await.EVENTUALLY)
                .withThrowableThat()
                .havingCause()
                .isInstanceOf(LimitReachedException.class)
                .withMessageContainingAll(words);
    }
}

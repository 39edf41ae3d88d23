package io.locker.jdbc.mysql;

import static io.locker.jdbc.mysql.MysqlTestSchema.PATIENT;
import static io.locker.jdbc.mysql.MysqlTestSchema.takeOnce;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariDataSource;
import io.locker.Locker;
import io.locker.api.LockName;
import io.locker.api.OutcomeUnknownException;
import io.locker.internal.concurrent.DaemonThreads;
import io.locker.jdbc.connection.ConnectionOpener;
import io.locker.jdbc.connection.ConnectionPool;
import io.locker.jdbc.connection.SchemaRepair.Policy;
import io.locker.jdbc.connection.SwapRequest;
import io.locker.jdbc.failover.ServerConditions;
import io.locker.spi.BackendUri;
import io.locker.spi.StoreBackend;
import io.locker.spi.Swap;
import io.locker.spi.Swap.Taken;
import io.locker.spi.SwapResult;
import io.locker.testkit.Await;
import io.locker.testsupport.server.ServerLaunchConfig;
import io.locker.testsupport.server.TestServer;
import io.locker.testsupport.server.TestServers;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The optional procedures on both servers: batches, the short form for a lone caller, and databases without them. */
abstract class BatchBehavior {
    private static final int THREADS = 16;
    private static final int CYCLES = 5;
    private static final String[] STATEMENTS = {
        "Com_select", "Com_insert", "Com_insert_select", "Com_update", "Com_delete"
    };

    /** The statement with which a procedure returns its result, which reads no table. */
    private static final int RESULT = 1;

    private final TestServer server;
    private final MysqlTestSchema schema;
    private final StoreBackend other;

    /** The connections of {@link #swaps}. */
    private final List<Connection> opened = new CopyOnWriteArrayList<>();

    private final MysqlRequestSender sender;
    private final MysqlSwapSender swaps;

    BatchBehavior(ServerLaunchConfig kind) {
        server = TestServers.shared(kind);
        schema = MysqlTestSchema.on(server);
        awaitOptionalProcedures();
        other = schema.open();
        MysqlConnector connector = new MysqlConnector(new MysqlAddress(BackendUri.parse(schema.address()), null));
        ConnectionOpener recording = deadline -> {
            ConnectionOpener.Opened next = connector.open(deadline);
            opened.add(next.connection());
            return next;
        };
        sender = senderOn(recording);
        swaps = swapSender(sender);
        schema.run("insert ignore into locker_stripe with recursive s (id) as"
                + " (select 0 union all select id + 1 from s where id < 255) select id, 1 from s");
    }

    private static MysqlRequestSender senderOn(ConnectionOpener opener) {
        return new MysqlRequestSender(
                new ConnectionPool(opener, new MysqlDialect(), 4), new MysqlErrors("test"), Await.EVENTUALLY);
    }

    private static MysqlSwapSender swapSender(MysqlRequestSender sender) {
        MysqlSchema installed = new MysqlSchema(sender, "locker", Policy.INSTALL);
        installed.prepare();
        return new MysqlSwapSender(sender, installed, 1 << 20, ServerConditions.NONE);
    }

    @AfterEach
    void close() {
        sender.close();
        other.close();
        schema.run("drop trigger if exists planted");
        schema.close();
    }

    private static Swap creation(String name) {
        return new Swap(new LockName(name), 0, "new " + name, new Taken(List.of(), true), Set.of());
    }

    private static Swap change(String name, long expected, String document) {
        return new Swap(new LockName(name), expected, document, Taken.NOTHING, Set.of());
    }

    private static Swap removal(String name, long expected) {
        return new Swap(new LockName(name), expected, null, Taken.NOTHING, Set.of());
    }

    private long create(String name) {
        return other.compareAndSet(creation(name)).record().revision();
    }

    private void post(String name) {
        other.post(new LockName(name), List.of("request"), Set.of());
    }

    private Map<Integer, SwapResult> sendBatch(Swap... batch) {
        return swaps.sendBatch(Stream.of(batch)
                .map(swap -> new SwapRequest(swap, true, sender.deadline()))
                .toList());
    }

    private void assertIsStored(Swap swap, SwapResult result) {
        assertThat(result.record())
                .usingRecursiveComparison()
                .ignoringFields("now")
                .isEqualTo(other.read(swap.name()));
    }

    /** Returns the sum of the server's counters on the connections. */
    private static long count(List<Connection> connections, String... counters) throws SQLException {
        long sum = 0;
        for (Connection connection : connections) {
            try (Statement statement = connection.createStatement();
                    ResultSet row = statement.executeQuery(
                            "show session status where variable_name in ('" + String.join("', '", counters) + "')")) {
                while (row.next()) {
                    sum += row.getLong(2);
                }
            }
        }
        return sum;
    }

    private static <T> CompletableFuture<T> start(Callable<T> call) {
        CompletableFuture<T> result = new CompletableFuture<>();
        DaemonThreads.start("caller", () -> {
            try {
                result.complete(call.call());
            } catch (Exception | AssertionError e) {
                result.completeExceptionally(e);
            }
        });
        return result;
    }

    private static void onThreads(int threads, IntConsumer work) throws Exception {
        List<CompletableFuture<Boolean>> running = IntStream.range(0, threads)
                .mapToObj(thread -> start(() -> {
                    work.accept(thread);
                    return true;
                }))
                .toList();
        for (CompletableFuture<Boolean> thread : running) {
            Await.get(thread);
        }
    }

    /** Opens a transaction that has the stripe of a name, as a writer of any release does. */
    private Connection lockStripe(String name) throws SQLException {
        Connection connection = schema.connect();
        connection.setAutoCommit(false);
        try (Statement statement = connection.createStatement()) {
            statement.execute("call locker_issue('" + name + "', @issued)");
        }
        return connection;
    }

    private void awaitStatementOn(String table) {
        Await.until(
                "a statement waits",
                () -> !schema.run("select id from information_schema.processlist"
                                + " where db = database() and id <> connection_id() and info like '%" + table + "%'")
                        .isEmpty());
    }

    @Test
    void aBatchAppliesItsSwapsInOneCommitAndSkipsTheContended() throws SQLException {
        String unusual = "Zoë's \\ \ud83d\udd12,";
        Swap[] batch = {
            creation(unusual),
            removal("released", create("released")),
            change("changed", create("changed"), "next \0 é"),
            creation("held"),
            removal("stale", create("stale") - 1),
            change("outdated", create("outdated") - 1, "next"),
            removal("awaited", create("awaited")),
            change("wanted", create("wanted"), "next"),
            creation("overtaking"),
            creation("last")
        };
        create("held");
        Stream.of("awaited", "wanted", "overtaking").forEach(this::post);
        long commits = count(opened, "Com_commit");

        Map<Integer, SwapResult> results = sendBatch(batch);

        assertThat(count(opened, "Com_commit") - commits).isOne();
        assertThat(results).containsOnlyKeys(0, 1, 2, 9).allSatisfy((i, result) -> assertIsStored(batch[i], result));
        assertThat(requireNonNull(results.get(2)).record().revision()).isGreaterThan(batch[2].expected());
        for (int i = 3; i < 9; i++) {
            String name = batch[i].name().value();
            assertThat(other.read(batch[i].name()).document()).isEqualTo(i == 8 ? null : "new " + name);
        }
    }

    @Test
    void aBatchTakesOneStatementForEachSwapAndThreeForAGroup() throws SQLException {
        Map<Integer, SwapResult> held = sendBatch(
                IntStream.range(0, 32).mapToObj(i -> creation("old/" + i)).toArray(Swap[]::new));
        Swap[] batch = IntStream.range(0, 64)
                .mapToObj(i -> i < 32
                        ? removal(
                                "old/" + i, requireNonNull(held.get(i)).record().revision())
                        : creation("new/" + i))
                .toArray(Swap[]::new);
        long before = count(opened, STATEMENTS);

        Map<Integer, SwapResult> results = sendBatch(batch);

        // The two groups of removals advance no stripe.
        assertThat(count(opened, STATEMENTS) - before).isEqualTo(64 + 2 * 2 + 2 * 3 + RESULT);
        assertThat(results).hasSize(64).allSatisfy((i, result) -> assertIsStored(batch[i], result));
        assertThat(schema.run("select name from locker_lock join locker_stripe on id = crc32(name) % 256"
                        + " where issued < revision"))
                .isEmpty();
    }

    @Test
    void aBatchSkipsALockWithAPostAtEitherEndOfAGroupOfSwaps() {
        List<Integer> awaited = List.of(15, 16, 63);
        awaited.forEach(i -> post("order/" + i));

        Map<Integer, SwapResult> results = sendBatch(
                IntStream.range(0, 64).mapToObj(i -> creation("order/" + i)).toArray(Swap[]::new));

        assertThat(results.keySet()).hasSize(61).doesNotContainAnyElementsOf(awaited);
    }

    @Test
    void aBatchSkipsALockedStripeEvenIfGroupConcatTruncates() throws SQLException {
        String held = nameOnStripe(12);
        Swap[] batch = {removal(held, create(held)), creation(nameOnStripe(100)), creation(nameOnStripe(123))};
        try (Connection posting = lockStripe(held);
                Statement session = opened.get(0).createStatement()) {
            for (int length = 4; length <= 10; length++) {
                session.execute("set session group_concat_max_len = " + length);

                assertThat(sendBatch(batch)).doesNotContainKey(0);
            }
            posting.rollback();
        }
        assertThat(schema.rows()).hasSize(3);
    }

    private static String nameOnStripe(int stripe) {
        for (int i = 0; ; i++) {
            CRC32 checksum = new CRC32();
            checksum.update(("order/" + i).getBytes(StandardCharsets.UTF_8));
            if (checksum.getValue() % 256 == stripe) {
                return "order/" + i;
            }
        }
    }

    /** An optimizer prefers to scan a small table, which would wait for the rows of other transactions. */
    @ParameterizedTest
    @ValueSource(ints = {0, 900})
    void aBatchTouchesOnlyTheRowsOfItsLocks(int otherLocks) throws SQLException {
        Swap[] batch = {removal("a", create("a")), change("b", create("b"), "next"), creation("c")};
        create("locked");
        schema.run(
                "insert into locker_lock with recursive s (n) as (select 0 union all select n + 1 from s where n < "
                        + otherLocks + ") select concat('other/', n), 1, 1, 'held' from s",
                "insert into locker_inbox select name, 1, 'request' from locker_lock where name like 'other/%'");
        try (Connection writing = lockStripe("locked");
                Statement statement = writing.createStatement()) {
            statement.execute("delete from locker_lock where name = 'locked'");
            long before = count(opened, "Handler_read_next");

            assertThat(sendBatch(batch)).hasSize(3);

            assertThat(count(opened, "Handler_read_next") - before).isLessThan(10);
            writing.rollback();
        }
    }

    @Test
    void aUserWithOnlyTheDocumentedGrantsCanSendBatches() {
        MysqlAddress address = new MysqlAddress(BackendUri.parse(schema.address(restrictedUser())), null);
        MysqlRequestSender restricted = senderOn(new MysqlConnector(address));
        try {
            List<SwapRequest> batch = Stream.of(removal("a", create("a")), creation("b"))
                    .map(swap -> new SwapRequest(swap, true, restricted.deadline()))
                    .toList();

            assertThat(swapSender(restricted).sendBatch(batch)).hasSize(2);
        } finally {
            restricted.close();
        }
    }

    @Test
    void aLoneSwapThatWronglyAssumesNoContentionGetsTheRecord() {
        Map<Swap, Boolean> applied = Map.of(
                creation("free"), true,
                removal("released", create("released")), true,
                removal("awaited", create("awaited")), true,
                removal("stale", create("stale") - 1), false,
                creation("held"), false,
                creation("overtaking"), false);
        create("held");
        Stream.of("awaited", "overtaking").forEach(this::post);

        applied.forEach((swap, expected) -> {
            SwapResult result = swaps.compareAndSet(swap);

            assertThat(result.applied()).as("%s", swap).isEqualTo(expected);
            assertIsStored(swap, result);
        });
    }

    @Test
    void anUnbatchedAcquireAndReleaseTakeFourStatements() throws SQLException {
        long before = count(opened, STATEMENTS);

        long revision = swaps.compareAndSet(creation("a")).record().revision();
        assertThat(swaps.compareAndSet(removal("a", revision)).applied()).isTrue();

        assertThat(count(opened, STATEMENTS) - before).isEqualTo(4 + 2 * RESULT);
    }

    @Test
    void revisionsRiseForEveryKindOfSwapWhileTheClockIsBehind() {
        long ahead = create("first") + Duration.ofDays(1).toNanos() / 1_000;
        schema.run("update locker_stripe set issued = " + ahead + " where id >= 0");
        try {
            long alone = swaps.compareAndSet(creation("a")).record().revision();
            assertThat(sendBatch(removal("a", alone), creation("b"))).hasSize(2);
            long batched = requireNonNull(
                            sendBatch(creation("a"), creation("c")).get(0))
                    .record()
                    .revision();
            long general =
                    swaps.compareAndSet(change("a", batched, "next")).record().revision();

            assertThat(List.of(ahead, alone, batched, general)).isSorted().doesNotHaveDuplicates();
        } finally {
            schema.run("delete from locker_stripe where id >= 0");
        }
    }

    @Test
    void aSwapWhoseStripeIsMissingCreatesIt() {
        long revision = create("a");
        schema.run("delete from locker_stripe where id >= 0");

        assertThat(sendBatch(removal("a", revision), creation("b"))).isEmpty();
        assertThat(swaps.compareAndSet(removal("a", revision)).applied()).isTrue();
        assertThat(swaps.compareAndSet(creation("b")).applied()).isTrue();
        assertThat(schema.run("select id from locker_stripe where id >= 0")).hasSize(2);
    }

    @Test
    void noSwapWritesIntoATableThatARestoreIsAboutToLoad() {
        String create = schema.run("show create table locker_lock").get(0);
        schema.run("drop table locker_lock", create);
        try {
            assertThat(sendBatch(creation("a"), creation("b"))).isEmpty();
            assertThatThrownBy(() -> swaps.compareAndSet(creation("a"))).hasMessageContaining("restore");
            assertThat(schema.rows()).isEmpty();
        } finally {
            schema.run("insert into locker_lock values ('', 0, 0, '')");
        }
    }

    @Test
    void aBatchSkipsALockedStripeAndAppliesTheRest() throws SQLException {
        Swap release = removal("held", create("held"));
        try (Connection taking = lockStripe("free");
                Connection posting = lockStripe("held")) {
            assertThat(sendBatch(creation("free"), release, creation("beside"))).containsOnlyKeys(2);
            taking.rollback();
            posting.rollback();
        }
        assertThat(schema.rows()).containsExactly("lock beside", "lock held");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aLoneSwapWaitsForAConcurrentPostAndSeesIt(boolean removes) throws Exception {
        Swap swap = removes ? removal("a", create("a")) : creation("a");
        try (Connection posting = schema.connect();
                Statement statement = posting.createStatement()) {
            posting.setAutoCommit(false);
            statement.execute("select issued from locker_stripe where id = crc32('a') % 256 for update");
            CompletableFuture<SwapResult> result = start(() -> swaps.compareAndSet(swap));
            awaitStatementOn("locker_stripe");

            statement.execute("insert into locker_inbox values ('a', 1, 'request')");
            posting.commit();

            assertThat(Await.get(result).applied()).isEqualTo(removes);
            assertThat(Await.get(result).record().inbox()).hasSize(1);
        }
    }

    @Test
    void aSwapThatFailsLeavesItsBatchWithoutAChange() {
        schema.run("create trigger planted before insert on locker_lock for each row"
                + " if new.name = 'bad' then signal sqlstate '45000'; end if");

        assertThat(sendBatch(creation("before"), creation("bad"), creation("after")))
                .isEmpty();

        assertThat(schema.rows()).isEmpty();
    }

    @Test
    void aBatchWhoseConnectionIsKilledHasAnUnknownOutcome() throws SQLException {
        String thread = String.valueOf(
                opened.get(0).unwrap(org.mariadb.jdbc.Connection.class).getThreadId());
        schema.run("create trigger planted before insert on locker_lock for each row set @slept = sleep(600)");
        CompletableFuture<Map<Integer, SwapResult>> results = start(() -> sendBatch(creation("a"), creation("b")));
        awaitStatementOn("sleep(600)");

        schema.run("kill " + thread);

        assertThatThrownBy(() -> Await.get(results)).hasCauseInstanceOf(OutcomeUnknownException.class);
    }

    /** Each write takes a millisecond, as on a disk, so that callers queue on a machine of any speed. */
    @ParameterizedTest
    @CsvSource({"mariadb,''", "mysql,''", "mariadb,&useServerPrepStmts=true", "mysql,&useAffectedRows=true"})
    @Tag("ci")
    void threadsShareCommitsOnADataSourceWithoutAutocommit(String driver, String parameters) throws Exception {
        schema.run("create trigger planted before insert on locker_lock for each row set @slept = sleep(0.001)");
        List<Connection> connections = new CopyOnWriteArrayList<>();
        try (HikariDataSource pool = new HikariDataSource()) {
            pool.setDataSource(BackendBehavior.opaque(() -> {
                Connection connection = DriverManager.getConnection(
                        schema.jdbcUrl(driver) + parameters + "&sessionVariables=autocommit=0");
                connections.add(connection);
                return connection;
            }));
            pool.setMaximumPoolSize(4);
            pool.setAutoCommit(false);
            try (StoreBackend store = MysqlOptions.defaults().open(pool, Await.EVENTUALLY)) {
                Await.until("two swaps take at most one commit", () -> commitsPerSwap(store, connections) <= 0.5);
            }
        }
        assertThat(schema.rows()).isEmpty();
    }

    private static double commitsPerSwap(StoreBackend store, List<Connection> connections) {
        try {
            long before = count(connections, "Com_commit");
            cycleOnThreads(store);
            long commits = count(connections, "Com_commit") - before;
            assertThat(commits).isPositive();
            return commits / (2.0 * THREADS * CYCLES);
        } catch (Exception e) {
            throw new AssertionError("A cycle or a count failed.", e);
        }
    }

    private static void cycle(StoreBackend store, String name) {
        SwapResult created = store.compareAndSet(creation(name));
        assertThat(created.applied()).isTrue();
        assertThat(store.compareAndSet(removal(name, created.record().revision()))
                        .applied())
                .isTrue();
    }

    /** A client that knows no optional procedure sends the statements of the releases that lacked them. */
    @Test
    @Tag("ci")
    void clientsWithAndWithoutTheProceduresShareLocks() throws Exception {
        schema.run("drop procedure locker_swap_batch");
        String user = restrictedUser();
        try (Locker earlier = Locker.open(schema.address(user), PATIENT);
                Locker current = openWithOptionalProcedures()) {
            List<AtomicInteger> holders =
                    Stream.generate(AtomicInteger::new).limit(4).toList();
            List<AtomicLong> tokens = Stream.generate(AtomicLong::new).limit(4).toList();
            onThreads(
                    8,
                    thread -> IntStream.range(0, 20).forEach(round -> {
                        int lock = thread % 4;
                        (thread < 4 ? earlier : current)
                                .lock("shared/" + lock)
                                .tryAcquire()
                                .ifPresent(hold -> {
                                    assertThat(holders.get(lock).incrementAndGet())
                                            .isOne();
                                    assertThat(tokens.get(lock)
                                                    .getAndSet(hold.token().value()))
                                            .isLessThan(hold.token().value());
                                    holders.get(lock).decrementAndGet();
                                    hold.close();
                                });
                    }));
            assertThat(tokens).allMatch(token -> token.get() > 0);
        }
    }

    /** With one connection, any concurrent swaps form a batch. */
    private Locker openWithOptionalProcedures() {
        awaitOptionalProcedures();
        return Locker.open(schema.address() + "?connections=1", PATIENT);
    }

    private String restrictedUser() {
        String user = schema.database();
        schema.run(
                "drop user if exists " + user,
                "create user " + user,
                "grant select, insert, update, delete, execute on " + user + ".* to " + user);
        return user;
    }

    private List<String> optionalProcedures() {
        return schema.run("select routine_name from information_schema.routines"
                + " where routine_schema = database() and routine_name like 'locker_swap_%'");
    }

    /** A client adds nothing to procedures that are new, because a restore may be running. */
    private void awaitOptionalProcedures() {
        Await.until("a client has installed the optional procedures", () -> {
            schema.openWithQuietPeriod(Duration.ZERO).close();
            return optionalProcedures().size() == 2;
        });
    }

    private static void cycleOnThreads(StoreBackend store) throws Exception {
        onThreads(THREADS, thread -> IntStream.range(0, CYCLES).forEach(i -> cycle(store, thread + "/" + i)));
    }

    @Test
    void anOlderSchemaWorksAndOnlyItsInstallerUpgradesIt() throws Exception {
        schema.run("drop procedure locker_swap_batch", "drop procedure locker_swap_uncontended");
        try (StoreBackend store = MysqlTestSchema.open(schema.address(restrictedUser()), Await.EVENTUALLY)) {
            cycleOnThreads(store);
        }
        assertThat(optionalProcedures()).isEmpty();

        awaitOptionalProcedures();
    }

    @Test
    @Tag("ci")
    void aClientWorksWithoutAProcedureThatItMayNoLongerCreate() {
        MysqlTestSchema own = MysqlTestSchema.empty(server);
        String user = own.database();
        own.run("create user " + user, "grant all on " + user + ".* to " + user);
        takeOnce(own.address(user));
        own.run("drop procedure locker_swap_batch", "revoke create routine on " + user + ".* from " + user);
        Await.letPass(Duration.ofSeconds(2));

        assertThat(takeOnce(own.address(user))).isPositive();
    }

    @ParameterizedTest
    @ValueSource(strings = {"locker_swap_batch", "locker_swap_uncontended"})
    @Tag("ci")
    void aRunningClientDoesWithoutAProcedureThatWasDropped(String procedure) throws Exception {
        schema.run("drop procedure " + procedure);

        cycleOnThreads(other);
    }

    @Test
    @Tag("ci")
    void aUserThatMayNotExecuteTheBatchProceduresStillTakesLocks() throws Exception {
        String user = restrictedUser();
        schema.run(
                "revoke execute on " + user + ".* from " + user,
                "grant alter routine on " + user + ".* to " + user,
                "grant execute on procedure locker_swap to " + user,
                "grant execute on procedure locker_issue to " + user);

        try (StoreBackend store = MysqlTestSchema.open(schema.address(user), Await.EVENTUALLY)) {
            cycleOnThreads(store);
        }
    }

    /** Otherwise no client would see that the lock is unused, and its record would stay. */
    @ParameterizedTest
    @ValueSource(strings = {"release", "withdraw"})
    void theLaterOfTwoConcurrentPostsSeesTheEarlier(String verb) throws Exception {
        schema.run("create trigger planted after insert on locker_inbox for each row set @slept = sleep(0.1)");
        List<Integer> seen = new CopyOnWriteArrayList<>();

        onThreads(
                2,
                thread -> seen.add(other.post(new LockName("a"), List.of(verb + " s/" + thread), Set.of())
                        .inbox()
                        .size()));

        assertThat(seen).containsExactlyInAnyOrder(1, 2);
    }
}

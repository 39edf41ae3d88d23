package io.locker.jdbc.mysql;

import static io.locker.jdbc.mysql.MysqlTestSchema.PATIENT;
import static io.locker.jdbc.mysql.MysqlTestSchema.takeOnce;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariDataSource;
import io.locker.Locker;
import io.locker.api.AcquireOptions;
import io.locker.api.BackendUnavailableException;
import io.locker.api.Hold;
import io.locker.api.Liveness;
import io.locker.api.LockName;
import io.locker.api.LockStatus;
import io.locker.api.NotPermittedException;
import io.locker.jdbc.connection.ConnectionOpener;
import io.locker.jdbc.connection.ConnectionPool;
import io.locker.spi.BackendUri;
import io.locker.spi.StoreBackend;
import io.locker.spi.StoreSessions.NewSession;
import io.locker.spi.Swap;
import io.locker.spi.Swap.Taken;
import io.locker.spi.SwapResult;
import io.locker.testkit.Await;
import io.locker.testkit.WakeRecorder;
import io.locker.testsupport.outage.ProxiedAddress;
import io.locker.testsupport.server.ServerLaunchConfig;
import io.locker.testsupport.server.TestServer;
import io.locker.testsupport.server.TestServers;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What the contracts do not cover, for both servers: costs, data sources, rights and the schema. */
abstract class BackendBehavior {
    private static final LockName NAME = new LockName("a");

    private final TestServer server;
    private final MysqlTestSchema schema;

    BackendBehavior(ServerLaunchConfig kind) {
        server = TestServers.shared(kind);
        schema = MysqlTestSchema.on(server);
    }

    @AfterEach
    void close() {
        schema.close();
    }

    /** A heartbeat or a poll can fall into a cycle, so the cheapest cycle counts. */
    @Test
    void anAcquireAndAReleaseTakeOneStatementEach() throws SQLException {
        List<Connection> opened = new CopyOnWriteArrayList<>();
        MysqlConnector connector = new MysqlConnector(new MysqlAddress(BackendUri.parse(schema.address()), null));
        ConnectionOpener recording = deadline -> {
            ConnectionOpener.Opened next = connector.open(deadline);
            opened.add(next.connection());
            return next;
        };
        StoreBackend store = MysqlBackend.open(
                new ConnectionPool(recording, new MysqlDialect(), 1), MysqlOptions.defaults(), "test", Await.SOON);
        try (Locker locker = Locker.using(store, PATIENT)) {
            List<Long> costs = new ArrayList<>();
            for (int i = 0; i < 20; i++) {
                long before = statements(opened);
                takeOnce(locker, "name " + i);
                costs.add(statements(opened) - before - opened.size());
            }
            assertThat(costs).contains(2L);
        }
    }

    /** Returns the server's count of statements on the connections, which includes these queries. */
    private static long statements(List<Connection> connections) throws SQLException {
        long sum = 0;
        for (Connection connection : connections) {
            try (Statement statement = connection.createStatement();
                    ResultSet row = statement.executeQuery("show session status like 'Questions'")) {
                sum += row.next() ? row.getLong(2) : 0;
            }
        }
        return sum;
    }

    @Test
    void aClientPollsOnlyWhileItHasAClaim() throws InterruptedException {
        try (ProxiedAddress proxied = ProxiedAddress.of(
                        schema.address(), URI.create(server.url()).getPort());
                Locker locker = Locker.open(proxied.address(), PATIENT)) {
            Hold hold = locker.lock("a").acquire(AcquireOptions.defaults().holdAtLeast(Duration.ofMinutes(1)));
            long held = proxied.proxy().bytes();
            Await.until("the holder polls", () -> proxied.proxy().bytes() > held + 1_000);
            hold.close();
            takeOnce(locker, "b");

            Await.until("the client is silent for ten polling intervals", () -> {
                long before = proxied.proxy().bytes();
                Await.letPass(Duration.ofSeconds(1));
                return proxied.proxy().bytes() == before;
            });
        }
    }

    @Test
    void aSuspendedStoreConnectsAgainForItsNextRequest() {
        try (ProxiedAddress proxied = ProxiedAddress.of(
                        schema.address(), URI.create(server.url()).getPort());
                StoreBackend store = MysqlTestSchema.open(proxied.address(), Await.EVENTUALLY)) {
            store.read(NAME);
            int opened = proxied.proxy().connections();

            store.suspend();

            assertThat(store.read(NAME).document()).isNull();
            assertThat(proxied.proxy().connections()).isEqualTo(opened + 1);
        }
    }

    @Test
    void opensTheNextSessionAfterTheServerClosedItsConnections() {
        try (ProxiedAddress proxied = ProxiedAddress.of(
                        schema.address(), URI.create(server.url()).getPort());
                StoreBackend store = MysqlTestSchema.open(proxied.address(), Await.EVENTUALLY)) {
            store.sessions().open(new NewSession("first", Await.EVENTUALLY, "holder"), new WakeRecorder());
            store.sessions().close("first");
            proxied.proxy().cut();

            store.sessions().open(new NewSession("next", Await.EVENTUALLY, "holder"), new WakeRecorder());

            assertThat(store.sessions().beat("next")).isTrue();
        }
    }

    @Test
    void aWaiterIsWokenWithoutReadingItsLock() throws Exception {
        try (Locker holder = Locker.open(schema.address(), PATIENT);
                Locker waiter = Locker.open(schema.address() + "?lookAgain=1h", PATIENT)) {
            Hold first = holder.lock("a").acquire();
            AtomicInteger contended = new AtomicInteger();
            first.onContended(contended::incrementAndGet);
            Future<Hold> next = waiter.lock("a").acquireAsync();
            Await.until("the holder hears of the waiter", () -> contended.get() > 0);
            first.close();

            assertThat(Await.get(next).token().value())
                    .isGreaterThan(first.token().value());
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void sixteenConcurrentThreadsGetNoError(boolean oneName) throws Exception {
        ExecutorService threads = Executors.newFixedThreadPool(16);
        try (StoreBackend store = MysqlTestSchema.open(schema.address() + "?connections=16", Await.EVENTUALLY)) {
            List<Callable<Integer>> work = IntStream.range(0, 16)
                    .<Callable<Integer>>mapToObj(thread -> () -> createAndRemove(store, oneName ? "" : thread + "/"))
                    .toList();
            int created = 0;
            for (Future<Integer> result : threads.invokeAll(work)) {
                created += result.get();
            }
            assertThat(created).isBetween(oneName ? 1 : 16 * 25, 16 * 25);
            assertThat(schema.rows()).isEmpty();
        } finally {
            threads.shutdownNow();
        }
    }

    private static int createAndRemove(StoreBackend store, String prefix) {
        int created = 0;
        for (int i = 0; i < 25; i++) {
            LockName name = prefix.isEmpty() ? NAME : new LockName(prefix + i);
            SwapResult result = store.compareAndSet(new Swap(name, 0, "held", Taken.NOTHING, Set.of()));
            if (result.applied()) {
                created++;
                Swap remove = new Swap(name, result.record().revision(), null, Taken.NOTHING, Set.of());
                assertThat(store.compareAndSet(remove).applied()).isTrue();
            }
        }
        return created;
    }

    @ParameterizedTest
    @CsvSource({"mariadb,hikari", "mysql,hikari", "mariadb,plain", "mysql,plain", "mariadb,other", "mysql,other"})
    void aDataSourceSharesLocksWithAnAddress(String driver, String kind) throws Exception {
        try (HikariDataSource pool = new HikariDataSource()) {
            pool.setJdbcUrl(schema.jdbcUrl(driver));
            pool.setMaximumPoolSize(kind.equals("hikari") ? 1 : 4);
            pool.setAutoCommit(false);
            DataSource source = switch (kind) {
                case "hikari" -> pool;
                case "plain" -> opaque(() -> DriverManager.getConnection(schema.jdbcUrl(driver)));
                default -> opaque(pool::getConnection);
            };
            try (Locker locker = Locker.using(MysqlOptions.defaults().open(source, Await.SOON), PATIENT);
                    Locker other = Locker.open(schema.address(), PATIENT);
                    Connection application = source.getConnection()) {
                String name = "Zoë's \\ \ud83d\udd12";
                Hold hold = other.lock(name).acquire();
                Future<Hold> next = locker.lock(name).acquireAsync();
                Await.until(
                        "the waiter is queued",
                        () -> schema.rows().contains("inbox " + name)
                                || !other.lock(name).inspect().waiters().isEmpty());
                assertThat(next).isNotDone();
                hold.close();

                Await.get(next).close();
                assertThat(application.getAutoCommit()).isEqualTo(kind.equals("plain"));
            }
        }
    }

    /** Returns a data source that reveals no pool. */
    static DataSource opaque(Callable<Connection> connections) {
        return (DataSource) Proxy.newProxyInstance(
                DataSource.class.getClassLoader(), new Class<?>[] {DataSource.class}, (proxy, method, arguments) -> {
                    if (method.getName().equals("getConnection")) {
                        return connections.call();
                    }
                    throw new SQLException("This data source wraps nothing.");
                });
    }

    @Test
    void theCallersTransactionIsLeftAlone() throws SQLException {
        takeOnce(schema.address());
        try (Connection connection = schema.connect();
                Statement statement = connection.createStatement()) {
            statement.execute("start transaction");
            statement.execute("insert into locker_inbox values ('mine', 1, '')");

            assertThat(new MysqlDialect().mayBeInTransaction(connection)).isTrue();
            assertThatThrownBy(() -> statement.execute("call locker_end('nobody', 1)"))
                    .isInstanceOfSatisfying(
                            SQLException.class,
                            e -> assertThat(e.getErrorCode()).isEqualTo(MysqlErrors.IN_TRANSACTION));

            assertThat(schema.rows()).isEmpty();
            statement.execute("commit");
            assertThat(schema.rows()).containsExactly("inbox mine");
        }
    }

    @Test
    void aBlockedRequestFailsWithoutAChange() throws SQLException {
        takeOnce(schema.address());
        try (Connection blocker = schema.connect();
                Statement block = blocker.createStatement();
                Connection connection = schema.connect();
                Statement statement = connection.createStatement()) {
            blocker.setAutoCommit(false);
            block.execute("call locker_issue('a', @issued)");

            assertThatThrownBy(() -> statement.execute("call locker_swap('a', 0, 'held', '', 0, false, '', 1)"))
                    .isInstanceOfSatisfying(
                            SQLException.class,
                            e -> assertThat(new MysqlErrors("test").failed(e, true))
                                    .isInstanceOf(BackendUnavailableException.class));

            assertThat(new MysqlDialect().mayBeInTransaction(connection)).isFalse();
            ResultSet timeout = statement.executeQuery("select @@innodb_lock_wait_timeout");
            assertThat(timeout.next() ? timeout.getInt(1) : 0).isGreaterThan(1);
        }
    }

    @Test
    void theDocumentedGrantsSufficeAfterTheScript(@TempDir Path folder) throws IOException {
        MysqlTestSchema empty = MysqlTestSchema.empty(server);
        String user = empty.database();
        empty.run(
                "create user " + user + " identified by 'secret'",
                "grant select, insert, update, delete, execute on " + empty.database() + ".* to " + user);
        Path password = Files.writeString(folder.resolve("password"), "secret\n");
        String address = empty.address(user) + "?passwordFile=" + password;
        assertThatThrownBy(() -> takeOnce(address))
                .isInstanceOf(NotPermittedException.class)
                .hasMessageContaining("locker schema --mysql");

        empty.runScript(MysqlOptions.defaults().script());

        assertThat(takeOnce(address)).isPositive();
        try (Locker supplied = Locker.open(empty.address(user), PATIENT, () -> "secret")) {
            assertThat(takeOnce(supplied, "a")).isPositive();
        }
        assertThatThrownBy(() -> takeOnce(empty.address(user + ":wrong"))).isInstanceOf(NotPermittedException.class);
        empty.close();
    }

    @Test
    void aUserThatMayOnlyReadSeesWhichHoldersAreDead() {
        String user = schema.database() + "_r";
        try (Locker owner = Locker.open(schema.address(), PATIENT);
                Locker killed = Locker.open(schema.address(), PATIENT)) {
            String alive = owner.lock("a").tryAcquire().orElseThrow().session();
            String dead = killed.lock("b").tryAcquire().orElseThrow().session();
            schema.run(
                    "create user " + user + " identified by 'secret'",
                    "grant select, execute on " + schema.database() + ".* to " + user);
            try (Locker reader = Locker.open(schema.address(user + ":secret"), PATIENT)) {
                schema.run(
                        "update locker_session set expires_at = expires_at - time_to_live where id = '" + dead + "'");

                assertThat(reader.statusOf(List.of(NAME, new LockName("b"))))
                        .extracting(LockStatus::sessions)
                        .containsExactly(Map.of(alive, Liveness.ALIVE), Map.of(dead, Liveness.DEAD));
                assertThat(schema.rows()).contains("session " + dead);
            }
        }
    }

    @Test
    void aRunningClientReinstallsWhatWasDropped() {
        try (Locker locker = Locker.using(schema.openWithQuietPeriod(Duration.ZERO), PATIENT)) {
            long before = takeOnce(locker, "a");
            schema.run("drop table locker_stripe", "drop procedure locker_swap");

            assertThat(takeOnce(locker, "a")).isGreaterThan(before);
        }
    }

    @Test
    void aSchemaOfAnotherVersionIsRefused() {
        takeOnce(schema.address());
        schema.run("update locker_schema set version = 2");
        try {
            assertThatThrownBy(schema::open).hasMessageContaining("version=2 supported=1");
        } finally {
            schema.run("update locker_schema set version = 1");
        }
    }

    @Test
    void aHeartbeatSweepsWhatDeadClientsLeft() {
        try (StoreBackend store = schema.open()) {
            schema.run(
                    "insert into locker_session values ('dead', 1, 1, '')",
                    "insert into locker_wake values ('dead', 'a', 1), ('gone', 'a', 1)");

            assertThat(store.sessions().beat("nobody")).isFalse();

            assertThat(schema.run("select id from locker_session", "select id from locker_wake where session_id <> ''"))
                    .isEmpty();
        }
    }
}

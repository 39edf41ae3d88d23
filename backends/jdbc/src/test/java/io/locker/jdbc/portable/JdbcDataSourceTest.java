package io.locker.jdbc.portable;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariDataSource;
import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.api.BackendUnavailableException;
import io.locker.api.Hold;
import io.locker.api.OutcomeUnknownException;
import io.locker.jdbc.connection.Connections;
import io.locker.spi.Capability;
import io.locker.spi.StoreBackend;
import io.locker.spi.VersionedStore;
import io.locker.spi.VersionedStore.Put;
import io.locker.testkit.Await;
import io.locker.testsupport.server.TestDataSources;
import io.locker.versioned.StoreRunner.Kind;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** How the backend treats the application's data source, and a driver that ignores timeouts. */
final class JdbcDataSourceTest {
    private static final LockerOptions PATIENT =
            LockerOptions.defaults().withLease(Duration.ofMinutes(2)).withRequestTimeout(Await.SOON);

    private static Locker open(TestDatabase database, DataSource source) {
        return Locker.using(database.options().open(source, Await.SOON), PATIENT);
    }

    private static void takeOnce(Locker locker) {
        try (Hold hold = locker.lock("job").tryAcquire().orElseThrow()) {
            assertThat(locker.lock("job").inspect().holders()).hasSize(1);
            assertThat(hold.isValid()).isTrue();
        }
    }

    private static TestDatabase database(String product) {
        return switch (product) {
            case "h2" -> TestDatabase.h2();
            case "hsqldb" -> TestDatabase.hsqldb();
            default -> TestDatabase.derby();
        };
    }

    @ParameterizedTest
    @ValueSource(strings = {"h2", "hsqldb", "derby"})
    void locksWorkWhileAHikariPoolIsExhausted(String product) throws SQLException {
        try (TestDatabase database = database(product);
                HikariDataSource pool = new HikariDataSource()) {
            pool.setJdbcUrl(database.url());
            pool.setMaximumPoolSize(1);
            try (Locker locker = open(database, pool);
                    Connection only = pool.getConnection()) {
                takeOnce(locker);
                assertThat(only.isValid(0)).isTrue();
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"h2", "hsqldb", "derby"})
    void aBorrowedConnectionReturnsUnchanged(String product) throws SQLException {
        Queue<List<Object>> returned = new ConcurrentLinkedQueue<>();
        Queue<Thread> borrowers = new ConcurrentLinkedQueue<>();
        try (TestDatabase database = database(product)) {
            DataSource pool = TestDataSources.of(() -> {
                Connection connection = database.dataSource().getConnection();
                connection.setTransactionIsolation(Connection.TRANSACTION_READ_UNCOMMITTED);
                connection.setAutoCommit(false);
                List<Object> before = settings(connection);
                borrowers.add(Thread.currentThread());
                return TestDataSources.withClose(connection, () -> {
                    returned.add(List.of(before, settings(connection)));
                    connection.close();
                });
            });
            try (Locker locker = open(database, pool)) {
                takeOnce(locker);
            }
            Await.until("all connections have returned", () -> returned.size() == borrowers.size());
        }
        assertThat(returned).allSatisfy(both -> assertThat(both.get(1)).isEqualTo(both.get(0)));
        assertThat(borrowers).isNotEmpty().doesNotContain(Thread.currentThread());
    }

    private static List<Object> settings(Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            return List.of(
                    connection.getAutoCommit(), connection.getTransactionIsolation(), statement.getQueryTimeout());
        }
    }

    @Test
    void uncommittedRowsAreNeverRead() throws SQLException {
        try (TestDatabase database = TestDatabase.h2();
                Connection other = database.dataSource().getConnection();
                Statement statement = other.createStatement()) {
            DataSource dirty = TestDataSources.of(() -> {
                Connection connection = database.dataSource().getConnection();
                connection.setTransactionIsolation(Connection.TRANSACTION_READ_UNCOMMITTED);
                return connection;
            });
            try (VersionedStore store = database.options().openStore(dirty, TestDatabase.request(database.url()))) {
                store.put(new Put("l1", null, "value", Set.of()), Await.SOON);
                other.setAutoCommit(false);
                statement.execute("delete from " + database.prefix() + "_item");

                assertThat(store.get("l1", Await.SOON)).isPresent();
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"h2", "hsqldb", "derby"})
    void anOpenTransactionIsRefusedAndNotCommitted(String product) throws SQLException {
        try (TestDatabase database = database(product);
                Connection callers = database.dataSource().getConnection();
                Statement statement = callers.createStatement()) {
            statement.execute("create table " + database.prefix() + " (id int)");
            callers.setAutoCommit(false);
            statement.execute("insert into " + database.prefix() + " values (1)");
            DataSource bound = TestDataSources.of(() -> TestDataSources.withClose(callers, () -> {}));

            assertThatThrownBy(() -> open(database, bound)).hasMessageContaining("open transaction");

            callers.rollback();
            callers.setAutoCommit(true);
            assertThat(Connections.queryText(callers, "select count(*) from " + database.prefix()))
                    .isEqualTo("0");
        }
    }

    @Test
    void anApplicationsSqliteDatabaseWorksToo(@TempDir Path folder) {
        DataSource source =
                TestDataSources.of("jdbc:sqlite:" + folder.resolve("db") + "?journal_mode=memory&synchronous=off");
        StoreBackend backend = JdbcOptions.defaults().open(source, Await.SOON);
        try (Locker locker = Locker.using(backend, PATIENT)) {
            takeOnce(locker);
            assertThat(locker.capabilities().has(Capability.STORE_TIME)).isTrue();
        }
    }

    @Test
    void aDriverThatHangsGetsNoFurtherRequest() {
        CompletableFuture<Boolean> driverReturns = new CompletableFuture<>();
        AtomicBoolean unknown = new AtomicBoolean();
        AtomicInteger sent = new AtomicInteger();
        SqlRequests requests = new JdbcAddress(
                        TestDatabase.request(TestDatabase.newH2Url() + "?locker.connections=1"), true)
                .newRequests();
        SqlRequests.Work<Boolean> hanging = (connection, seconds) -> sent.incrementAndGet() > 0 && driverReturns.join();
        try {
            requests.connect(Await.SOON);
            // A call that times out before it is sent reports that nothing has changed.
            Await.until("a write is sent", () -> {
                unknown.compareAndSet(false, isUnknown(requests, hanging));
                return sent.get() > 0;
            });
            assertThat(unknown).isTrue();

            assertThatThrownBy(() -> run(requests, Kind.WRITE, Duration.ofMillis(50), hanging))
                    .isInstanceOf(BackendUnavailableException.class);
            assertThat(run(requests, Kind.HEARTBEAT, Await.SOON, (connection, seconds) -> true))
                    .isTrue();
            assertThat(sent).hasValue(1);
        } finally {
            driverReturns.complete(true);
            requests.close();
        }
    }

    private static boolean run(SqlRequests requests, Kind kind, Duration timeout, SqlRequests.Work<Boolean> work) {
        return requests.runner().run(kind, timeout, attempt -> requests.send(attempt, work));
    }

    private static boolean isUnknown(SqlRequests requests, SqlRequests.Work<Boolean> work) {
        try {
            return !run(requests, Kind.WRITE, Duration.ofMillis(200), work);
        } catch (OutcomeUnknownException e) {
            return true;
        } catch (BackendUnavailableException e) {
            return false;
        }
    }
}

package io.locker.jdbc.postgresql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import com.zaxxer.hikari.util.Credentials;
import io.locker.Locker;
import io.locker.api.BackendUnavailableException;
import io.locker.api.Hold;
import io.locker.api.LockName;
import io.locker.api.NotPermittedException;
import io.locker.jdbc.connection.HikariBypass;
import io.locker.spi.StoreBackend;
import io.locker.spi.StoreSessions.NewSession;
import io.locker.spi.Swap;
import io.locker.spi.Swap.Taken;
import io.locker.testkit.Await;
import io.locker.testkit.WakeRecorder;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.postgresql.ds.PGSimpleDataSource;

/** A backend on the connections of the program's own data source. */
@Tag("ci")
final class PostgresDataSourceTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(15);
    private static final LockName NAME = new LockName("datasource/42");

    private final PostgresTestSchema testSchema = PostgresTestSchema.shared();
    private final PostgresOptions options = PostgresOptions.defaults().withSchema(testSchema.schema());

    @AfterEach
    void removeThePlace() {
        testSchema.close();
    }

    private PGSimpleDataSource plain() {
        PGSimpleDataSource source = new PGSimpleDataSource();
        source.setURL("jdbc:" + testSchema.address().replace("postgres@", ""));
        source.setUser("postgres");
        return source;
    }

    private HikariDataSource pool(Consumer<HikariConfig> settings) {
        HikariConfig config = new HikariConfig();
        config.setDataSource(plain());
        config.setMaximumPoolSize(4);
        config.setConnectionTimeout(3_000);
        settings.accept(config);
        return new HikariDataSource(config);
    }

    /** Hides the pool's type, so that it stands for any pool that Locker does not know. */
    static DataSource opaque(DataSource pool) {
        return wrapper(pool, false, "");
    }

    private static DataSource wrapper(DataSource pool, boolean unwraps, String sqlAtBorrow) {
        return (DataSource) Proxy.newProxyInstance(
                PostgresDataSourceTest.class.getClassLoader(),
                new Class<?>[] {DataSource.class},
                (proxy, method, args) -> {
                    if (method.getName().equals("getConnection")) {
                        Connection connection = pool.getConnection();
                        if (!sqlAtBorrow.isEmpty()) {
                            try (Statement statement = connection.createStatement()) {
                                statement.execute(sqlAtBorrow);
                            }
                        }
                        return connection;
                    }
                    if (!unwraps) {
                        throw new SQLException("Not a wrapper.");
                    }
                    return method.invoke(pool, args);
                });
    }

    private static void use(StoreBackend store) {
        assertThat(store.compareAndSet(new Swap(NAME, store.read(NAME).revision(), "mine", Taken.NOTHING, Set.of()))
                        .applied())
                .isTrue();
        assertThat(store.read(NAME).document()).isEqualTo("mine");
    }

    @Test
    void locksAreTakenOverAPool() throws Exception {
        try (HikariDataSource pool = pool(config -> {});
                Locker locker = Locker.using(options.open(pool, TIMEOUT), PostgresTestSchema.PATIENT);
                Hold hold = locker.lock("datasource/42").acquire()) {
            assertThat(hold.isValid()).isTrue();
            PostgresTestSchema.requirePush(locker.capabilities());
        }
    }

    @Test
    void nothingIsBorrowedFromHikariEvenBehindAWrapper() {
        try (HikariDataSource pool = pool(config -> {});
                StoreBackend store = options.open(wrapper(pool, true, ""), TIMEOUT)) {
            use(store);
            PostgresTestSchema.requirePush(store.capabilities());
            assertThat(pool.getHikariPoolMXBean().getActiveConnections()).isZero();
        }
    }

    @Test
    void theRoleOfAPoolOrAWrapperAppliesToLocker() {
        try (HikariDataSource pool = pool(config -> config.setConnectionInitSql("set role pg_monitor"))) {
            assertThatThrownBy(() -> options.open(pool, TIMEOUT)).isInstanceOf(NotPermittedException.class);
        }
        try (HikariDataSource pool = pool(config -> {})) {
            assertThatThrownBy(() -> options.open(wrapper(pool, true, "set role pg_monitor"), TIMEOUT))
                    .isInstanceOf(NotPermittedException.class);
        }
    }

    @Test
    void ownConnectionsUseThePoolsCurrentCredentials() {
        AtomicReference<String> user = new AtomicReference<>("postgres");
        try (HikariDataSource pool =
                pool(config -> config.setCredentialsProvider(() -> Credentials.of(user.get(), "")))) {
            user.set("rotated");

            assertThatThrownBy(new HikariBypass(pool)::connect).hasMessageContaining("rotated");
        }
    }

    @Test
    void reservedConnectionsAreRotatedWithoutLosingWakeUps() {
        try (HikariDataSource pool = pool(config -> {})) {
            try (StoreBackend store = options.open(opaque(pool), TIMEOUT)) {
                WakeRecorder woken = new WakeRecorder();
                store.sessions().open(new NewSession("waiter", TIMEOUT, "holder"), woken);
                String listener = "select pid from pg_stat_activity, SCHEMA.locker_session"
                        + " where query like 'listen \"' || channel || '%'";
                Set<String> listeners = new HashSet<>();
                Await.until(
                        "another connection listens",
                        () -> listeners.addAll(testSchema.queryColumn(listener)) && listeners.size() > 1);

                store.post(NAME, List.of("claim"), Set.of("waiter"));

                Await.until("the wake-up", () -> woken.heard(NAME));
                assertThat(woken.gaps()).isZero();
            }
            Await.until("all are returned", () -> pool.getHikariPoolMXBean().getActiveConnections() == 0);
        }
    }

    @Test
    void noConnectionKeepsListeningInThePool() throws SQLException {
        try (HikariDataSource pool = pool(config -> {})) {
            options.open(opaque(pool), TIMEOUT).close();

            for (int i = 0; i < 3; i++) {
                try (Connection connection = pool.getConnection();
                        Statement statement = connection.createStatement();
                        var channels = statement.executeQuery("select pg_listening_channels()")) {
                    assertThat(channels.next()).isFalse();
                }
            }
        }
    }

    @Test
    void wakeUpsArriveOverAPool() {
        try (HikariDataSource pool = pool(config -> {});
                StoreBackend store = options.open(pool, TIMEOUT);
                StoreBackend other = testSchema.open()) {
            WakeRecorder woken = new WakeRecorder();
            store.sessions().open(new NewSession("waiter", TIMEOUT, "holder"), woken);

            other.post(NAME, List.of("claim"), Set.of("waiter"));

            Await.until("the wake-up", () -> woken.heard(NAME));
        }
    }

    @Test
    void connectionsWithoutAutocommitAreReturnedUnchanged() throws SQLException {
        try (HikariDataSource pool = pool(config -> config.setAutoCommit(false));
                StoreBackend store = options.open(opaque(pool), TIMEOUT)) {
            use(store);

            for (int i = 0; i < 3; i++) {
                try (Connection connection = pool.getConnection()) {
                    assertThat(connection.getAutoCommit()).isFalse();
                    assertThat(connection.getNetworkTimeout()).isZero();
                }
            }
            try (StoreBackend other = testSchema.open()) {
                assertThat(other.read(NAME).document()).isEqualTo("mine");
            }
        }
    }

    @Test
    void aConnectionsIsolationLevelIsOverridden() {
        try (HikariDataSource pool = pool(config -> config.setTransactionIsolation("TRANSACTION_REPEATABLE_READ"));
                StoreBackend store = options.open(pool, TIMEOUT)) {
            use(store);
            use(store);
            try (StoreBackend other = testSchema.open()) {
                use(other);
            }
            use(store);
        }
    }

    @Test
    void connectionsWithoutAPoolAreClosed() {
        try (StoreBackend store = options.withListening(false).open(plain(), TIMEOUT)) {
            use(store);
        }
        String query = "select count(*) from pg_stat_activity where query like '%" + testSchema.schema() + "%'"
                + " and pid <> pg_backend_pid()";
        Await.until("all are closed", () -> testSchema.queryColumn(query).equals(List.of("0")));
    }

    /** A data source that is bound to the thread's transaction returns such connections. */
    @Test
    void aConnectionWithAnOpenTransactionIsLeftAlone() throws SQLException {
        testSchema.open().close();
        try (Connection mine = plain().getConnection();
                Statement statement = mine.createStatement()) {
            AtomicReference<Connection> next = new AtomicReference<>(mine);
            DataSource bound = source(next);
            mine.setAutoCommit(false);
            statement.execute("create temporary table mine (n int)");

            assertThatThrownBy(() -> options.withListening(false).open(bound, TIMEOUT))
                    .isInstanceOf(BackendUnavailableException.class)
                    .hasMessageContaining("The DataSource returned a connection with an open transaction;");

            mine.rollback();
            assertThatThrownBy(() -> statement.execute("select * from mine")).hasMessageContaining("does not exist");
        }
    }

    @Test
    void aPoolThatLeavesATransactionOpenIsReportedWithARemedy() {
        Consumer<HikariConfig> manual = config -> {
            config.setAutoCommit(false);
            config.setSchema("public");
        };
        try (HikariDataSource pool = pool(manual)) {
            options.open(pool, TIMEOUT).close();
            assertThatThrownBy(() -> options.open(opaque(pool), TIMEOUT))
                    .hasMessageContaining("isolateInternalQueries=true and a connectionInitSql");
        }
        try (HikariDataSource pool = pool(manual.andThen(config -> {
                    config.setIsolateInternalQueries(true);
                    config.setConnectionInitSql("select 1");
                }));
                StoreBackend store = options.open(opaque(pool), TIMEOUT)) {
            use(store);
        }
    }

    private static DataSource source(AtomicReference<Connection> next) {
        return (DataSource) Proxy.newProxyInstance(
                PostgresDataSourceTest.class.getClassLoader(),
                new Class<?>[] {DataSource.class},
                (proxy, method, args) -> {
                    if (!method.getName().equals("getConnection")) {
                        throw new UnsupportedOperationException(method.getName());
                    }
                    Connection connection = next.get();
                    return Proxy.newProxyInstance(
                            PostgresDataSourceTest.class.getClassLoader(),
                            new Class<?>[] {Connection.class},
                            (inner, called, values) ->
                                    called.getName().equals("close") ? null : called.invoke(connection, values));
                });
    }

    @Test
    void theLastConnectionOfAPoolIsNotReserved() throws SQLException {
        try (HikariDataSource pool = pool(config -> config.setMaximumPoolSize(1));
                StoreBackend store = options.withListening(false).open(opaque(pool), TIMEOUT)) {
            try (Connection taken = pool.getConnection()) {
                assertThat(taken.isClosed()).isFalse();
                assertThatThrownBy(() -> use(store))
                        .isInstanceOf(BackendUnavailableException.class)
                        .hasMessageContaining("Connection is not available");
            }
            use(store);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void requestsAndHeartbeatsWorkWhileTheApplicationExhaustsThePool(boolean hikari) throws SQLException {
        try (HikariDataSource pool = pool(config -> config.setMaximumPoolSize(hikari ? 1 : 4));
                StoreBackend store = options.open(hikari ? pool : opaque(pool), TIMEOUT);
                Connection last = pool.getConnection()) {
            store.sessions().open(new NewSession("holder", Duration.ofMinutes(5), "holder"), new WakeRecorder());

            use(store);

            assertThat(store.sessions().beat("holder")).isTrue();
            assertThat(pool.getHikariPoolMXBean().getIdleConnections()).isZero();
            assertThat(last.isClosed()).isFalse();
        }
    }

    @Test
    void aPoolOfOneConnectionIsTooSmallForListening() {
        try (HikariDataSource pool = pool(config -> {
            config.setMaximumPoolSize(1);
            config.setConnectionTimeout(500);
        })) {
            assertThatThrownBy(() -> options.open(opaque(pool), TIMEOUT))
                    .isInstanceOf(BackendUnavailableException.class)
                    .hasMessageStartingWith("The DataSource had no free connection,");
            assertThat(pool.getHikariPoolMXBean().getActiveConnections()).isZero();
        }
    }

    @Test
    void invalidOptionsAreRefused() {
        assertThatThrownBy(() -> options.withSchema("a.b")).isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> options.withLookAgain(Duration.ZERO)).isInstanceOf(IllegalArgumentException.class);
        assertThat(options.withLookAgain(TIMEOUT).lookAgain()).isEqualTo(TIMEOUT);
    }
}

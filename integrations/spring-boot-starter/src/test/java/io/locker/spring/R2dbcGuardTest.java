package io.locker.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.api.FencingToken;
import io.locker.guards.Offer;
import io.locker.guards.StaleTokenException;
import io.locker.guards.jdbc.JdbcGuard;
import io.locker.spring.boot.LockerAutoConfiguration;
import io.locker.testkit.Await;
import io.locker.testsupport.server.MariaDbLaunchConfig;
import io.locker.testsupport.server.MysqlLaunchConfig;
import io.locker.testsupport.server.PostgresLaunchConfig;
import io.locker.testsupport.server.TestServer;
import io.locker.testsupport.server.TestServers;
import io.r2dbc.spi.ConnectionFactories;
import io.r2dbc.spi.ConnectionFactory;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Objects;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.dao.CannotAcquireLockException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.r2dbc.connection.R2dbcTransactionManager;
import org.springframework.r2dbc.core.DatabaseClient;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.reactive.TransactionalOperator;
import org.springframework.transaction.support.DefaultTransactionDefinition;
import reactor.core.publisher.Mono;

/** The guard of a reactive method, beside a blocking caller of the same table. */
@Tag("ci")
class R2dbcGuardTest {
    private static final LockerOptions PATIENT =
            LockerOptions.defaults().withLease(Duration.ofHours(1)).withRequestTimeout(Duration.ofMinutes(1));

    @AutoClose
    private final AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext();

    @EnableTransactionManagement
    static class Transactions {}

    static class Counter {
        private final DatabaseClient database;

        Counter(ConnectionFactory connections) {
            database = DatabaseClient.create(connections);
        }

        @Locked(value = "zähler", guard = true)
        @Transactional
        public Mono<Long> increment(@Nullable FencingToken token) {
            return value().flatMap(value -> database.sql("update counter set n = " + (value + 1))
                            .then())
                    .thenReturn(Objects.requireNonNull(token).value());
        }

        @Locked(
                all = {"row/1", "row/2", "row/3", "row/ä"},
                guard = true)
        @Transactional
        public Mono<Integer> underMany() {
            return value();
        }

        @Locked(value = "brief", guard = true, waitTime = "1s")
        @Transactional
        public Mono<String> briefly(String query) {
            return database.sql(query).map(row -> String.valueOf(row.get(0))).one();
        }

        @Locked(value = "zähler", guard = true)
        public Mono<Void> withoutTransaction() {
            return Mono.empty();
        }

        @Locked("zähler")
        public Mono<Integer> unguarded() {
            return value();
        }

        public Mono<Integer> value() {
            return database.sql("select n from counter")
                    .map(row -> Objects.requireNonNull(row.get(0, Integer.class)))
                    .one();
        }
    }

    @Test
    void theGuardRunsInAnR2dbcTransactionOnPostgres() throws Exception {
        try (TestServer server = TestServers.own(PostgresLaunchConfig.PLAIN)) {
            assertGuards("postgresql", server, "postgres", "postgres");
        }
    }

    @Test
    void theGuardRunsInAnR2dbcTransactionOnMariaDb() throws Exception {
        try (TestServer server = TestServers.own(new MariaDbLaunchConfig())) {
            assertGuards("mariadb", server, "mysql", "root");
        }
    }

    @Test
    @Tag("slow")
    void theGuardRunsInAnR2dbcTransactionOnMysql() throws Exception {
        try (TestServer server = TestServers.own(new MysqlLaunchConfig())) {
            assertGuards("mariadb", server, "mysql", "root");
        }
    }

    @Test
    @Tag("slow")
    void aReactiveSuccessorEndsAFrozenTransaction() throws Exception {
        Duration lease = Duration.ofSeconds(5);
        try (TestServer server = TestServers.own(PostgresLaunchConfig.PLAIN)) {
            String address = "127.0.0.1:" + server.port() + "/postgres";
            Counter counter = start(
                    Locker.open("postgresql://postgres@" + address, PATIENT.withLease(lease)),
                    ConnectionFactories.get("r2dbc:postgresql://postgres@" + address));
            assertThat(counter.briefly("select 1").block(Await.SOON)).isEqualTo("1");
            DataSource source = new DriverManagerDataSource("jdbc:postgresql://" + address + "?user=postgres");
            try (Connection frozen = source.getConnection()) {
                frozen.setAutoCommit(false);
                JdbcGuard guard = new JdbcGuard();
                FencingToken earlier = guard.seen(frozen, "brief").orElseThrow();
                guard.check(frozen, new Offer("brief", earlier));
                Await.letPass(lease);

                assertThat(counter.briefly("select 2").block(Await.SOON)).isEqualTo("2");
                assertThatThrownBy(frozen::commit).isInstanceOf(SQLException.class);
            }
            context.close();
        }
    }

    private static void assertStopsWaiting(Counter counter, DataSource source, boolean isPostgres) throws Exception {
        String setting = isPostgres ? "show lock_timeout" : "select @@innodb_lock_wait_timeout";
        try (Connection hung = source.getConnection()) {
            hung.setAutoCommit(false);
            new JdbcGuard().check(hung, new Offer("brief", new FencingToken(1)));

            assertThatThrownBy(() -> counter.briefly(setting).block(Duration.ofSeconds(40)))
                    .isInstanceOf(CannotAcquireLockException.class)
                    .message()
                    .containsPattern("earlier holder's transaction is still open.* session=\\d+ end=");
            hung.rollback();
        }
        assertThat(counter.briefly(setting).block(Await.SOON)).isEqualTo(isPostgres ? "0" : "50");
    }

    private static void assertChecksEachName(Counter counter, JdbcTemplate jdbc) {
        assertThat(counter.underMany().repeat(1).blockLast(Await.SOON)).isEqualTo(3);
        assertThat(jdbc.queryForObject("select count(*) from locker_guard where resource like 'row/%'", Integer.class))
                .isEqualTo(4);

        jdbc.update("update locker_guard set token = ? where resource = 'row/3'", Long.MAX_VALUE);

        assertThatThrownBy(counter.underMany()::block)
                .isInstanceOf(StaleTokenException.class)
                .hasMessageContaining("resource=row/3");
    }

    private void assertGuards(String driver, TestServer server, String database, String user) throws Exception {
        String url = "jdbc:" + driver + "://127.0.0.1:" + server.port() + "/%s?user=" + user;
        new JdbcTemplate(new DriverManagerDataSource(url.formatted(database))).execute("create database guarded");
        DataSource source = new DriverManagerDataSource(url.formatted("guarded"));
        JdbcTemplate jdbc = new JdbcTemplate(source);
        jdbc.execute("create table counter as select 0 as n");
        Counter counter = start(
                Locker.open(driver + "://" + user + "@127.0.0.1:" + server.port() + "/guarded", PATIENT),
                ConnectionFactories.get("r2dbc:" + driver + "://" + user + "@127.0.0.1:" + server.port() + "/guarded"));

        long token = Objects.requireNonNull(counter.increment(null).repeat(1).blockLast(Await.SOON));
        assertThatThrownBy(counter.withoutTransaction()::block).hasMessageContaining("add @Transactional");
        assertThatThrownBy(incrementAfterAnOlderRead(counter)::block).hasMessageContaining("snapshot is older");
        Mono<Integer> byDefault = TransactionalOperator.create(context.getBean(R2dbcTransactionManager.class))
                .transactional(counter.unguarded());
        if (driver.equals("mariadb")) {
            assertThatThrownBy(byDefault::block).hasMessageContainingAll("REPEATABLE READ", "Counter.unguarded");
        } else {
            assertThat(byDefault.block(Await.SOON)).isEqualTo(3);
        }

        assertChecksEachName(counter, jdbc);
        assertStopsWaiting(counter, source, driver.equals("postgresql"));
        try (Connection blocking = source.getConnection()) {
            blocking.setAutoCommit(false);
            assertThatThrownBy(() -> new JdbcGuard().check(blocking, new Offer("zähler", new FencingToken(token))))
                    .isInstanceOf(StaleTokenException.class);
            new JdbcGuard().check(blocking, new Offer("zähler", new FencingToken(Long.MAX_VALUE)));
            blocking.commit();
        }
        assertThatThrownBy(counter.increment(null)::block).isInstanceOf(StaleTokenException.class);
        assertThat(counter.value().block(Await.SOON)).isEqualTo(3);

        jdbc.execute("drop table locker_guard");
        assertThatThrownBy(counter.increment(null)::block)
                .hasMessageContainingAll("create it in a migration", "create table");
    }

    /** Another caller commits between the transaction's first read and its lock. */
    private Mono<Long> incrementAfterAnOlderRead(Counter counter) {
        DefaultTransactionDefinition snapshot = new DefaultTransactionDefinition();
        snapshot.setIsolationLevel(TransactionDefinition.ISOLATION_REPEATABLE_READ);
        return TransactionalOperator.create(context.getBean(R2dbcTransactionManager.class), snapshot)
                .transactional(counter.value()
                        .then(Mono.fromFuture(() -> counter.increment(null).toFuture()))
                        .then(counter.increment(null)));
    }

    private Counter start(Locker locks, ConnectionFactory connections) {
        context.registerBean(ConnectionFactory.class, () -> connections);
        context.registerBean(R2dbcTransactionManager.class, () -> new R2dbcTransactionManager(connections));
        context.registerBean(Locker.class, () -> locks);
        context.register(Transactions.class, Counter.class, LockerAutoConfiguration.class);
        context.refresh();
        return context.getBean(Counter.class);
    }
}

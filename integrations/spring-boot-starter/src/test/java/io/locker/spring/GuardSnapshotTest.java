package io.locker.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.spring.boot.LockerAutoConfiguration;
import io.locker.test.TestLockerConfiguration;
import io.locker.testkit.Await;
import io.locker.testsupport.server.MariaDbLaunchConfig;
import io.locker.testsupport.server.MysqlLaunchConfig;
import io.locker.testsupport.server.PostgresLaunchConfig;
import io.locker.testsupport.server.TestServer;
import io.locker.testsupport.server.TestServers;
import java.util.Collections;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import javax.sql.DataSource;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.dao.ConcurrencyFailureException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionTemplate;

/** A guarded method whose caller has already read something in a {@code REPEATABLE READ} transaction. */
@Tag("ci")
class GuardSnapshotTest {
    @AutoClose
    private final AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext();

    @AutoClose("shutdownNow")
    private final ExecutorService threads = Executors.newFixedThreadPool(4);

    private final TransactionTemplate outer = new TransactionTemplate();

    @EnableTransactionManagement
    static class Transactions {}

    static class Counter {
        private final JdbcTemplate jdbc;
        private final AtomicInteger calls = new AtomicInteger();

        Counter(DataSource source) {
            jdbc = new JdbcTemplate(source);
            jdbc.execute("create table counter as select 0 as n");
        }

        @Locked(value = "counter", guard = true)
        @Transactional
        public void increment() {
            calls.incrementAndGet();
            jdbc.update("update counter set n = ?", value() + 1);
        }

        public int value() {
            return Objects.requireNonNull(jdbc.queryForObject("select n from counter", Integer.class));
        }

        public int calls() {
            return calls.get();
        }
    }

    @Test
    void noUpdateIsLostOnMariaDb() throws Exception {
        try (TestServer server = TestServers.own(new MariaDbLaunchConfig())) {
            assertNoUpdateIsLost("mariadb", server, "mysql", "root");
        }
    }

    @Test
    @Tag("slow")
    void noUpdateIsLostOnMysql() throws Exception {
        try (TestServer server = TestServers.own(new MysqlLaunchConfig())) {
            assertNoUpdateIsLost("mariadb", server, "mysql", "root");
        }
    }

    @Test
    void noUpdateIsLostOnPostgres() throws Exception {
        try (TestServer server = TestServers.own(PostgresLaunchConfig.PLAIN)) {
            assertNoUpdateIsLost("postgresql", server, "postgres", "postgres");
        }
    }

    private void assertNoUpdateIsLost(String driver, TestServer server, String database, String user) throws Exception {
        String url = "jdbc:" + driver + "://127.0.0.1:" + server.port() + "/%s?user=" + user;
        new JdbcTemplate(new DriverManagerDataSource(url.formatted(database))).execute("create database snapshots");
        Counter counter = start(new DriverManagerDataSource(url.formatted("snapshots")));

        // In the first round, the snapshot has no row of the guard.
        for (int round = 1; round <= 2; round++) {
            assertThatThrownBy(() -> incrementAfter(
                            counter,
                            () -> CompletableFuture.runAsync(counter::increment, threads)
                                    .join()))
                    .isInstanceOf(ConcurrencyFailureException.class)
                    .hasMessageContainingAll("snapshot is older", "names=[counter]");
            assertThat(counter.calls()).isEqualTo(round);
        }
        incrementAfter(counter, counter::increment);
        assertThat(counter.value()).isEqualTo(4);

        for (Future<Boolean> request : threads.invokeAll(Collections.nCopies(12, retrying(counter)))) {
            Await.get(request);
        }
        assertThat(counter.value()).isEqualTo(16);
    }

    private Counter start(DataSource source) {
        DataSourceTransactionManager manager = new DataSourceTransactionManager(source);
        outer.setTransactionManager(manager);
        outer.setIsolationLevel(TransactionDefinition.ISOLATION_REPEATABLE_READ);
        context.registerBean(DataSource.class, () -> source);
        context.registerBean(DataSourceTransactionManager.class, () -> manager);
        context.register(
                TestLockerConfiguration.class, Transactions.class, Counter.class, LockerAutoConfiguration.class);
        context.refresh();
        return context.getBean(Counter.class);
    }

    private void incrementAfter(Counter counter, Runnable afterFirstRead) {
        outer.executeWithoutResult(transaction -> {
            int _ = counter.value();
            afterFirstRead.run();
            counter.increment();
        });
    }

    private Callable<Boolean> retrying(Counter counter) {
        return () -> {
            while (true) {
                try {
                    incrementAfter(counter, Thread::yield);
                    return true;
                } catch (ConcurrencyFailureException e) {
                    assertThat(e).hasMessageContaining("snapshot is older");
                }
            }
        };
    }
}

package io.locker.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.guards.StaleTokenException;
import io.locker.spring.boot.LockerAutoConfiguration;
import io.locker.testkit.Await;
import io.locker.testsupport.server.MariaDbLaunchConfig;
import io.locker.testsupport.server.PostgresLaunchConfig;
import io.locker.testsupport.server.TestServers;
import io.r2dbc.spi.ConnectionFactories;
import io.r2dbc.spi.ConnectionFactory;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import javax.sql.DataSource;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.r2dbc.connection.R2dbcTransactionManager;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionTemplate;
import reactor.core.publisher.Mono;

/** A test suite empties or drops all tables between its tests, while its context lives on. */
@Tag("ci")
class CleanedGuardTableTest {
    private static final LockerOptions PATIENT =
            LockerOptions.defaults().withLease(Duration.ofHours(1)).withRequestTimeout(Await.SOON);

    @AutoClose
    private final AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext();

    private final String database = "cleaned_" + UUID.randomUUID().toString().replace("-", "");

    @EnableTransactionManagement
    static class Transactions {}

    static class Blocking {
        @Locked(value = "stock", guard = true)
        @Transactional
        public void run() {}
    }

    static class Reactive {
        @Locked(value = "stock", guard = true)
        @Transactional
        public Mono<Void> run() {
            return Mono.empty();
        }
    }

    /** Returns the URL of a new database. */
    private String create(String product) {
        if (product.equals("h2")) {
            return "jdbc:h2:mem:" + database + ";DB_CLOSE_DELAY=-1";
        }
        boolean isPostgres = product.equals("postgresql");
        int port = TestServers.shared(isPostgres ? PostgresLaunchConfig.PLAIN : new MariaDbLaunchConfig())
                .port();
        String url = "jdbc:" + product + "://127.0.0.1:" + port + "/%s?user=" + (isPostgres ? "postgres" : "root");
        on(url.formatted(isPostgres ? "postgres" : "mysql")).execute("create database " + database);
        return url.formatted(database);
    }

    private static JdbcTemplate on(String url) {
        return new JdbcTemplate(new DriverManagerDataSource(url));
    }

    private <T> T start(String locksAt, Class<T> bean) {
        context.registerBean(Locker.class, () -> Locker.open(locksAt, PATIENT));
        context.register(Transactions.class, bean, LockerAutoConfiguration.class);
        context.refresh();
        return context.getBean(bean);
    }

    private Blocking startBlocking(String url, String locksAt) {
        DataSource source = new DriverManagerDataSource(url);
        context.registerBean(DataSource.class, () -> source);
        context.registerBean(DataSourceTransactionManager.class, () -> new DataSourceTransactionManager(source));
        return start(locksAt, Blocking.class);
    }

    private static void assertGuardsAfterEachCleaning(JdbcTemplate sql, Runnable guarded) {
        guarded.run();
        for (String cleaning : List.of("truncate", "drop", "drop")) {
            sql.execute(cleaning + " table locker_guard");

            guarded.run();

            sql.update("update locker_guard set token = ?", Long.MAX_VALUE);
            assertThatThrownBy(guarded::run).isInstanceOf(StaleTokenException.class);
        }
        assertThat(sql.queryForList("select resource from locker_guard", String.class))
                .contains(" floor");
    }

    @ParameterizedTest
    @ValueSource(strings = {"h2", "postgresql", "mariadb"})
    void locksInMemoryStayGuarded(String product) {
        String url = create(product);

        assertGuardsAfterEachCleaning(on(url), startBlocking(url, "memory:")::run);
    }

    @ParameterizedTest
    @ValueSource(strings = {"postgresql", "mariadb"})
    void locksInMemoryStayGuardedWithR2dbc(String product) {
        String url = create(product);
        ConnectionFactory factory =
                ConnectionFactories.get(url.replaceFirst("jdbc:(\\w+://)(.*)\\?user=(.*)", "r2dbc:$1$3@$2"));
        context.registerBean(R2dbcTransactionManager.class, () -> new R2dbcTransactionManager(factory));
        Reactive reactive = start("memory:", Reactive.class);

        assertGuardsAfterEachCleaning(on(url), () -> reactive.run().block());
    }

    @ParameterizedTest
    @ValueSource(strings = {"h2", "postgresql", "mariadb"})
    void theNewTableDoesNotCommitTheTestsTransaction(String product) {
        String url = create(product);
        Blocking blocking = startBlocking(url, "memory:");
        JdbcTemplate sql = new JdbcTemplate(context.getBean(DataSource.class));
        sql.execute("create table item (n int)");
        sql.execute("drop table locker_guard");

        new TransactionTemplate(context.getBean(DataSourceTransactionManager.class)).executeWithoutResult(test -> {
            sql.update("insert into item values (1)");
            blocking.run();
            test.setRollbackOnly();
        });

        assertThat(sql.queryForList("select n from item")).isEmpty();
    }

    @Test
    void realLocksAreRefusedUntilTheNamedScriptHasRun() {
        String url = create("postgresql");
        Blocking blocking = startBlocking(url, create("h2"));
        blocking.run();

        on(url).execute("truncate table locker_guard");
        String message = String.valueOf(catchThrowable(blocking::run).getMessage());

        assertThat(message).containsSubsequence("floor row", "leave the table out", "script=");
        on(url).execute(message.replaceAll("(?s).*script=\"([^\"]*)\".*", "$1"));
        blocking.run();

        on(url).execute("drop table locker_guard");
        assertThatThrownBy(blocking::run).hasMessageContaining("create it in a migration");
    }
}

package io.locker.spring.boot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariDataSource;
import io.locker.Locker;
import io.locker.api.BackendUnavailableException;
import io.locker.api.Hold;
import io.locker.spring.Locked;
import io.locker.testkit.Await;
import io.locker.testsupport.server.H2LaunchConfig;
import io.locker.testsupport.server.PostgresLaunchConfig;
import io.locker.testsupport.server.TestDataSources;
import io.locker.testsupport.server.TestServer;
import io.locker.testsupport.server.TestServers;
import java.sql.SQLException;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.TransactionAwareDataSourceProxy;
import org.springframework.transaction.support.TransactionTemplate;

/** {@code locker.use=data-source} with the portable store. */
@Tag("ci")
class AnyDatabaseTest {
    private final String url = "jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1";
    private final ApplicationContextRunner runner = new ApplicationContextRunner()
            .withConfiguration(AutoConfigurations.of(LockerAutoConfiguration.class))
            .withPropertyValues("locker.use=data-source", "locker.lease=1h", "locker.request-timeout=1m");

    static class Jobs {
        @Locked("job")
        public void run(Runnable work) {
            work.run();
        }
    }

    private ApplicationContextRunner onPool() {
        return runner.withBean(Jobs.class).withBean(HikariDataSource.class, () -> {
            HikariDataSource pool = new HikariDataSource();
            pool.setJdbcUrl(url);
            pool.setMaximumPoolSize(1);
            return pool;
        });
    }

    @Test
    void aLockedMethodExcludesAnotherInstance() {
        onPool().run(one -> onPool().run(other -> {
            var lock = other.getBean(Locker.class).lock("job");

            one.getBean(Jobs.class).run(() -> assertThat(lock.tryAcquire()).isEmpty());

            Await.until("the lock is free", () -> lock.inspect().isFree());
        }));
    }

    @Test
    void aRollbackOfTheCallerDoesNotUndoAGrant() {
        DataSource plain = new DriverManagerDataSource(url);
        runner.withPropertyValues("locker.namespace=shop")
                .withBean(DataSource.class, () -> new TransactionAwareDataSourceProxy(plain))
                .run(context -> {
                    var lock = context.getBean(Locker.class).lock("job");
                    try (Hold hold = new TransactionTemplate(new DataSourceTransactionManager(plain))
                            .execute(status -> {
                                status.setRollbackOnly();
                                return lock.tryAcquire().orElseThrow();
                            })) {
                        assertThat(lock.inspect().holders()).hasSize(1);
                        assertThat(hold).matches(Hold::isValid);
                    }
                    assertThat(new JdbcTemplate(plain).queryForList("select item_key from shop_item"))
                            .isNotEmpty();
                });
    }

    @Test
    void aDatabaseThatIsDownAtTheStartIsRecognizedLater() {
        AtomicBoolean up = new AtomicBoolean();
        DataSource plain = new DriverManagerDataSource(url);
        runner.withPropertyValues("locker.fail-fast=false")
                .withBean(
                        DataSource.class,
                        () -> TestDataSources.of(() -> {
                            if (!up.get()) {
                                throw new SQLException("The server is down.", "08001");
                            }
                            return plain.getConnection();
                        }))
                .run(context -> {
                    var lock = context.getBean(Locker.class).lock("job");
                    assertThatThrownBy(lock::inspect).isInstanceOf(BackendUnavailableException.class);

                    up.set(true);

                    try (Hold hold = lock.acquire()) {
                        assertThat(hold.isValid()).isTrue();
                    }
                });
    }

    @Test
    void anAddressWhoseServerIsDownDoesNotStopTheStart() {
        try (TestServer server = TestServers.own(new H2LaunchConfig())) {
            server.kill();
            new ApplicationContextRunner()
                    .withConfiguration(AutoConfigurations.of(LockerAutoConfiguration.class))
                    .withPropertyValues("locker.at=" + server.url(), "locker.fail-fast=false")
                    .run(context -> {
                        var lock = context.getBean(Locker.class).lock("job");
                        assertThatThrownBy(lock::inspect).isInstanceOf(BackendUnavailableException.class);
                    });
        }
    }

    @Test
    void aRefusedLoginStopsTheStartAndShowsNoPassword() {
        runner.withPropertyValues("locker.fail-fast=false")
                .withBean(
                        DataSource.class,
                        () -> TestDataSources.of(() -> {
                            throw new SQLException("Login failed at jdbc:sqlserver://db;password=QQ", "S0001", 18456);
                        }))
                .run(context -> assertThat(context)
                        .getFailure()
                        .hasMessageContaining("refused the login")
                        .hasMessageNotContaining("QQ"));
    }

    @Test
    void anOptionOfAnotherDatabaseIsRefused() {
        onPool().withPropertyValues("locker.options.listen=false")
                .run(context -> assertThat(context).getFailure().hasMessageContaining("found=[listen]"));
    }

    @Test
    void anInstanceUsesThePortableStoreThatAnotherHasCreated() {
        String server = TestServers.shared(PostgresLaunchConfig.PLAIN).url();
        DataSource postgres = new DriverManagerDataSource("jdbc:" + server.replace("postgres@", ""), "postgres", "");
        String prefix = "portable_" + ProcessHandle.current().pid();
        ApplicationContextRunner instance = runner.withPropertyValues("locker.namespace=" + prefix)
                .withBean(Jobs.class)
                .withBean(DataSource.class, () -> postgres);

        instance.withPropertyValues("locker.options.store=portable")
                .run(one -> instance.run(other -> {
                    var lock = other.getBean(Locker.class).lock("job");

                    one.getBean(Jobs.class)
                            .run(() -> assertThat(lock.tryAcquire()).isEmpty());
                }));

        assertThat(new JdbcTemplate(postgres).queryForList("select 1 from " + prefix + "_item"))
                .isNotEmpty();
        new JdbcTemplate(postgres).execute("drop table " + prefix + "_item");
    }
}

package io.locker.spring.boot;

import static org.assertj.core.api.Assertions.assertThat;

import io.lettuce.core.RedisClient;
import io.lettuce.core.api.StatefulRedisConnection;
import io.locker.Locker;
import io.locker.api.DistributedLock;
import io.locker.api.FencingToken;
import io.locker.api.Hold;
import io.locker.spring.BootClass;
import io.locker.testkit.Await;
import io.locker.testsupport.server.MariaDbLaunchConfig;
import io.locker.testsupport.server.PostgresLaunchConfig;
import io.locker.testsupport.server.RedisLaunchConfig;
import io.locker.testsupport.server.TestServer;
import io.locker.testsupport.server.TestServers;
import java.time.Duration;
import java.util.Objects;
import java.util.function.IntSupplier;
import javax.sql.DataSource;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

/** The connections are counted at the server. */
@Tag("ci")
class StoppedContextTest {
    /** Shorter than the time after which an idle client disconnects by itself. */
    private static final Duration PROMPTLY = Duration.ofSeconds(25);

    private final ApplicationContextRunner runner = new ApplicationContextRunner()
            .withPropertyValues("locker.lease=1h", "locker.request-timeout=5m")
            .withConfiguration(AutoConfigurations.of(LockerAutoConfiguration.class));

    @AutoClose("destroy")
    private final SingleConnectionDataSource observer = new SingleConnectionDataSource();

    private static void assertDisconnects(ApplicationContextRunner application, IntSupplier connections) {
        application.run(context -> {
            DistributedLock lock = context.getBean(Locker.class).lock("a");
            FencingToken last = lock.call(Hold::token);
            for (int round = 0; round < 2; round++) {
                assertThat(connections.getAsInt()).isPositive();
                context.stop();
                Await.until(PROMPTLY, "the stopped context has no connection", () -> connections.getAsInt() == 0);

                context.start();
                try (Hold hold = lock.tryAcquire().orElseThrow()) {
                    assertThat(hold.token()).isGreaterThan(last);
                    last = hold.token();
                }
            }
        });
        Await.until(PROMPTLY, "the closed context has no connection", () -> connections.getAsInt() == 0);
    }

    private IntSupplier counting(String url, String query) {
        observer.setUrl(url);
        return () -> Objects.requireNonNull(new JdbcTemplate(observer).queryForObject(query, Integer.class));
    }

    @Test
    void aStoppedContextLeavesNoConnectionToRedis() {
        try (TestServer redis = TestServers.own(RedisLaunchConfig.PLAIN);
                RedisClient client = RedisClient.create(redis.url());
                StatefulRedisConnection<String, String> connection = client.connect()) {
            IntSupplier others =
                    () -> (int) connection.sync().clientList().lines().count() - 1;

            assertDisconnects(runner.withPropertyValues("locker.at=" + redis.url()), others);
            assertDisconnects(
                    runner.withConfiguration(AutoConfigurations.of(BootClass.REDIS.type()))
                            .withPropertyValues("locker.use=redis", "spring.data.redis.url=" + redis.url()),
                    others);
        }
    }

    @Test
    void aStoppedContextLeavesNoConnectionToPostgres() {
        try (TestServer postgres = TestServers.own(PostgresLaunchConfig.PLAIN)) {
            String url = "jdbc:postgresql://127.0.0.1:" + postgres.port() + "/postgres?user=postgres";
            IntSupplier others =
                    counting(url, "select count(*) - 1 from pg_stat_activity where backend_type = 'client backend'");

            assertDisconnects(runner.withPropertyValues("locker.at=" + postgres.url()), others);
            assertDisconnects(onSecondDataSource(url), others);
        }
    }

    @Test
    @Tag("slow")
    void aStoppedContextLeavesNoConnectionToMariaDb() {
        try (TestServer mariaDb = TestServers.own(new MariaDbLaunchConfig())) {
            String url = "jdbc:mariadb://127.0.0.1:" + mariaDb.port() + "/mysql?user=root";
            IntSupplier others =
                    counting(url, "select count(*) - 1 from information_schema.processlist where user = 'root'");

            assertDisconnects(runner.withPropertyValues("locker.at=" + mariaDb.url()), others);
            assertDisconnects(onSecondDataSource(url), others);
        }
    }

    private ApplicationContextRunner onSecondDataSource(String url) {
        return runner.withPropertyValues("locker.use=data-source", "locker.data-source=second")
                .withBean(
                        "first",
                        DataSource.class,
                        () -> new DriverManagerDataSource("jdbc:h2:mem:"),
                        bean -> bean.setPrimary(true))
                .withBean("second", DataSource.class, () -> new DriverManagerDataSource(url));
    }

    @Test
    void aStoppedContextKeepsItsHoldsAndServesFurtherCalls() {
        try (TestServer redis = TestServers.own(RedisLaunchConfig.PLAIN)) {
            runner.withPropertyValues("locker.at=" + redis.url()).run(context -> {
                DistributedLock lock = context.getBean(Locker.class).lock("a");
                try (Hold hold = lock.acquire()) {
                    context.stop();
                    assertThat(hold.isValid()).isTrue();
                    assertThat(lock.inspect().holders()).hasSize(1);
                }
                context.start();
                context.stop();

                assertThat(lock.tryAcquire()).isPresent();
            });
        }
    }
}

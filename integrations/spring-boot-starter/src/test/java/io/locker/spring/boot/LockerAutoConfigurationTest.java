package io.locker.spring.boot;

import static java.time.Duration.ofMinutes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.api.ClaimObserver;
import io.locker.api.DistributedLock;
import io.locker.api.Hold;
import io.locker.api.LockObserver;
import io.locker.spring.BootClass;
import io.locker.spring.LockedJob;
import io.locker.spring.ReportedHealth;
import io.locker.test.TestLocker;
import io.locker.test.TestLockerConfiguration;
import io.locker.testkit.Await;
import io.locker.testsupport.server.MariaDbLaunchConfig;
import io.locker.testsupport.server.PostgresLaunchConfig;
import io.locker.testsupport.server.RedisLaunchConfig;
import io.locker.testsupport.server.TestServer;
import io.locker.testsupport.server.TestServers;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.actuate.endpoint.InvalidEndpointRequestException;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.context.properties.bind.DataObjectPropertyName;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;
import org.springframework.data.redis.connection.RedisConnectionFactory;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.scheduling.annotation.Scheduled;

@Tag("ci")
class LockerAutoConfigurationTest {
    private final ApplicationContextRunner runner = new ApplicationContextRunner()
            .withPropertyValues("locker.lease=1h", "locker.request-timeout=5m")
            .withConfiguration(AutoConfigurations.of(LockerAutoConfiguration.class));

    @Test
    void propertiesAndObserversReachTheClient() {
        AtomicInteger claims = new AtomicInteger();
        runner.withPropertyValues("locker.at=memory:", "spring.application.name=shop")
                .withBean(SimpleMeterRegistry.class)
                .withBean(LockObserver.class, () -> (template, mode) -> {
                    claims.incrementAndGet();
                    return new ClaimObserver() {};
                })
                .run(context -> {
                    DistributedLock lock = context.getBean(Locker.class).lock("a");
                    assertThat(lock.acquire().remaining()).isGreaterThan(ofMinutes(30));
                    assertThat(lock.inspect().explain()).contains("holder=shop on ");
                    assertThat(claims).hasValue(1);
                    assertThat(context.getBean(MeterRegistry.class)
                                    .find("locker.held")
                                    .gauges())
                            .hasSize(1);
                    assertThat(context).doesNotHaveBean(LocksEndpoint.class);
                });
    }

    @ParameterizedTest
    @CsvSource({
        "locker.at=, Set either",
        "locker.use=redis, Set either",
        "locker.namespace=a, requires locker.use",
        "locker.options.wait=1, requires locker.use"
    })
    void anUnclearBackendStopsTheStart(String property, String advice) {
        runner.withPropertyValues("locker.at=file:", property)
                .run(context -> assertThat(context).getFailure().hasMessageContaining(advice));
    }

    @Test
    void aMissingDriverIsNamed(@TempDir Path directory) {
        runner.withPropertyValues("locker.at=file:" + directory)
                .run(context -> assertThat(context).getFailure().hasMessageContaining("sqlite-jdbc"));
    }

    @Test
    void theClientOutlivesExecutors() {
        AtomicReference<Hold> hold = new AtomicReference<>();
        AtomicBoolean validAtTheEnd = new AtomicBoolean();
        class Draining implements Executor, DisposableBean {
            @Override
            public void execute(Runnable task) {}

            @Override
            public void destroy() {
                validAtTheEnd.set(Objects.requireNonNull(hold.get()).isValid());
            }
        }
        runner.withPropertyValues("locker.at=memory:")
                .withBean(Draining.class, Draining::new)
                .run(context -> hold.set(context.getBean(Locker.class).lock("a").acquire()));
        assertThat(validAtTheEnd).isTrue();
        assertThat(hold).hasValueMatching(closed -> !closed.isValid());
    }

    @Test
    void usesTheApplicationsRedis() {
        try (TestServer redis = TestServers.own(RedisLaunchConfig.PLAIN)) {
            runner.withConfiguration(AutoConfigurations.of(BootClass.REDIS.type()))
                    .withPropertyValues(
                            "locker.use=redis", "locker.namespace=shop", "spring.data.redis.url=" + redis.url() + "/3")
                    .run(context -> assertSharesLocks(context.getBean(Locker.class), redis.url() + "/3?prefix=shop"));
        }
    }

    static class OwnRedis {
        @Bean
        @Lazy
        RedisConnectionFactory redis(@Value("${port}") int port) {
            return new LettuceConnectionFactory("127.0.0.1", port);
        }
    }

    @Test
    void findsARedisFactoryThatIsDeclaredByItsInterface() {
        try (TestServer redis = TestServers.own(RedisLaunchConfig.PLAIN)) {
            runner.withUserConfiguration(OwnRedis.class)
                    .withPropertyValues("locker.use=redis", "port=" + redis.port())
                    .run(context -> assertSharesLocks(context.getBean(Locker.class), redis.url()));
        }
    }

    @Test
    @Tag("slow")
    void usesTheApplicationsDataSourceAndClosesBeforeIt() {
        try (TestServer postgres = TestServers.own(PostgresLaunchConfig.PLAIN)) {
            runner.withPropertyValues("locker.use=data-source", "locker.namespace=shop")
                    .withBean(
                            "pool",
                            DataSource.class,
                            () -> new DriverManagerDataSource(
                                    "jdbc:postgresql://127.0.0.1:" + postgres.port() + "/postgres?user=postgres"))
                    .run(context -> {
                        assertSharesLocks(context.getBean(Locker.class), postgres.url() + "?schema=shop");
                        assertThat(context.getBeanFactory().getDependentBeans("pool"))
                                .contains("locker");
                    });
        }
    }

    @Test
    @Tag("slow")
    void usesADataSourceOfMariaDb() {
        TestServer server = TestServers.shared(new MariaDbLaunchConfig());
        runner.withPropertyValues("locker.use=data-source", "locker.namespace=shop")
                .withBean(
                        DataSource.class,
                        () -> new DriverManagerDataSource("jdbc:" + server.url().replace("root@", "") + "?user=root"))
                .run(context -> assertSharesLocks(context.getBean(Locker.class), server.url() + "?prefix=shop"));
    }

    private static void assertSharesLocks(Locker locker, String address) throws InterruptedException {
        try (Locker other = Locker.open(address, LockerOptions.defaults().withRequestTimeout(ofMinutes(5)));
                Hold hold = locker.lock("a").acquire()) {
            assertThat(other.lock("a").inspect().explain()).contains("token=" + hold.token());
        }
    }

    @Test
    void theHealthFollowsTheBackend() {
        runner.withUserConfiguration(TestLockerConfiguration.class).run(context -> {
            assertThat(ReportedHealth.of(context).status()).isEqualTo("UP");
            context.getBean(TestLocker.class).refuseRequests();
            assertThat(ReportedHealth.of(context).status()).isEqualTo("DOWN");
        });
    }

    @Test
    void theEndpointListsLocksInPagesAndBreaksThem() {
        runner.withUserConfiguration(TestLockerConfiguration.class)
                .withPropertyValues("management.endpoints.web.exposure.include=locks")
                .run(context -> {
                    TestLocker locks = context.getBean(TestLocker.class);
                    IntStream.rangeClosed(100, 200).forEach(id -> locks.holdElsewhere("a/" + id));
                    LocksEndpoint endpoint = context.getBean(LocksEndpoint.class);
                    assertThat(endpoint.locks(null, null)).containsEntry("next", "a/199");
                    assertThat(endpoint.locks("a/", "a/199").toString())
                            .contains("a/200", "another process")
                            .doesNotContain("next");
                    assertThatThrownBy(() -> endpoint.breakLock("a/200", ""))
                            .isInstanceOf(InvalidEndpointRequestException.class);
                    endpoint.breakLock("a/200", "stuck");
                    assertThat(locks.isLocked("a/200")).isFalse();
                });
    }

    public static class Failing {
        @Scheduled(cron = "@yearly")
        @LockedJob("report")
        public void run() {
            throw new ArithmeticException();
        }
    }

    @Test
    void aFailedJobIsVisibleAndLeavesTheApplicationHealthy() {
        runner.withUserConfiguration(TestLockerConfiguration.class, Failing.class)
                .withBean(SimpleMeterRegistry.class)
                .withPropertyValues("management.endpoints.web.exposure.include=locks")
                .run(context -> {
                    assertThatThrownBy(context.getBean(Failing.class)::run).isInstanceOf(ArithmeticException.class);
                    assertThat(context.getBean(LocksEndpoint.class)
                                    .locks(null, null)
                                    .get("jobs"))
                            .asString()
                            .contains("name=report, state=failed", "failure=java.lang.ArithmeticException");
                    Gauge failed = context.getBean(MeterRegistry.class)
                            .get("locker.job.state")
                            .tag("state", "failed")
                            .gauge();
                    Await.until("the gauge shows the failure", () -> failed.value() == 1);
                    assertThat(ReportedHealth.of(context).status()).isEqualTo("UP");
                });
    }

    @Test
    void theMetadataDescribesEachProperty() throws Exception {
        Path metadata = Path.of("src/main/resources/META-INF/spring-configuration-metadata.json");
        assertThat(new ObjectMapper()
                        .readTree(metadata.toFile())
                        .path("properties")
                        .findValuesAsText("name"))
                .filteredOn(name -> name.startsWith("locker."))
                .isEqualTo(Arrays.stream(LockerProperties.class.getRecordComponents())
                        .map(property -> "locker." + DataObjectPropertyName.toDashedForm(property.getName()))
                        .toList());
    }
}

package io.locker.spring.boot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lettuce.core.RedisCredentials;
import io.lettuce.core.RedisCredentialsProvider;
import io.locker.Locker;
import io.locker.api.BackendUnavailableException;
import io.locker.api.Hold;
import io.locker.api.LockTimeoutException;
import io.locker.jdbc.postgresql.PostgresBackendProvider;
import io.locker.spring.BootClass;
import io.locker.spring.CurrentHolds;
import io.locker.spring.Locked;
import io.locker.spring.OnBusy;
import io.locker.spring.ReportedHealth;
import io.locker.test.TestLocker;
import io.locker.test.TestLockerConfiguration;
import io.locker.testkit.Await;
import io.locker.testsupport.server.PostgresLaunchConfig;
import io.locker.testsupport.server.RedisLaunchConfig;
import io.locker.testsupport.server.TestCertificate;
import io.locker.testsupport.server.TestServer;
import io.locker.testsupport.server.TestServers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.aot.hint.annotation.ReflectiveRuntimeHintsRegistrar;
import org.springframework.aot.hint.predicate.RuntimeHintsPredicates;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.ssl.SslAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.context.ApplicationContext;
import org.springframework.data.redis.connection.RedisConfiguration;
import org.springframework.data.redis.connection.lettuce.LettuceClientConfiguration.LettuceClientConfigurationBuilder;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;
import org.springframework.data.redis.connection.lettuce.RedisCredentialsProviderFactory;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

@Tag("ci")
class LockerPropertiesTest {
    private final ApplicationContextRunner runner = new ApplicationContextRunner()
            .withPropertyValues("locker.request-timeout=5m")
            .withUserConfiguration(Job.class)
            .withConfiguration(
                    AutoConfigurations.of(LockerAutoConfiguration.class, LockerDisabledAutoConfiguration.class));

    public static class Job {
        @Locked("job")
        public boolean isLocked(@Nullable Hold hold) {
            return hold != null;
        }

        @Locked(value = "job", onBusy = OnBusy.FALLBACK, fallback = "later")
        public void now() {}

        void later() {}
    }

    private static void assertLocks(ApplicationContext context) {
        assertThat(context.getBean(Job.class).isLocked(null)).isTrue();
    }

    private ApplicationContextRunner on(TestServer redis) {
        return runner.withConfiguration(AutoConfigurations.of(BootClass.REDIS.type()))
                .withPropertyValues(
                        "locker.use=redis",
                        "spring.data.redis.host=127.0.0.1",
                        "spring.data.redis.port=" + redis.port());
    }

    @Test
    void aDisabledStarterNeedsNoBackend() {
        runner.withPropertyValues("locker.enabled=false").run(context -> {
            assertThat(context).doesNotHaveBean(Locker.class).hasSingleBean(CurrentHolds.class);
            assertThat(context.getBean(Job.class).isLocked(null)).isFalse();
        });
    }

    @Test
    void memoryOverridesTheProductionBackend() {
        runner.withPropertyValues("locker.use=data-source", "locker.namespace=shop")
                .withInitializer(context -> TestPropertyValues.of("locker.at=memory:")
                        .applyTo(context.getEnvironment(), TestPropertyValues.Type.MAP, "higher"))
                .run(LockerPropertiesTest::assertLocks);
    }

    @Test
    void theDefaultWaitTimeEndsAWait() {
        runner.withUserConfiguration(TestLockerConfiguration.class)
                .withPropertyValues("locker.wait-time=10ms")
                .run(context -> {
                    context.getBean(TestLocker.class).holdElsewhere("job");
                    assertThatThrownBy(() -> assertLocks(context)).isInstanceOf(LockTimeoutException.class);
                });
    }

    @Test
    void anUnusableDatabaseIsReportedWithoutRetries() {
        runner.withPropertyValues("locker.use=data-source", "locker.startup-timeout=1h")
                .withBean(DataSource.class, () -> new DriverManagerDataSource("jdbc:h2:mem:"))
                .run(context -> assertThat(context).getFailure().hasMessageContaining("a database of its own"));
    }

    @Test
    void anErrorNamesThePropertyThatResolvesIt() {
        try (TestServer redis = TestServers.own(
                RedisLaunchConfig.PLAIN.with("--maxmemory", "64mb", "--maxmemory-policy", "allkeys-lru"))) {
            on(redis)
                    .run(context ->
                            assertThat(context).getFailure().hasMessageContaining("locker.options.allowEviction=true"));
            on(redis).withPropertyValues("locker.options.allow-eviction=true").run(LockerPropertiesTest::assertLocks);
        }
    }

    @Test
    void aPropertyLimitsThePauseOfGrants() {
        try (TestServer redis = TestServers.own(RedisLaunchConfig.PLAIN)) {
            on(redis).withPropertyValues("locker.options.max-grant-pause=0").run(LockerPropertiesTest::assertLocks);
            on(redis)
                    .withPropertyValues("locker.options.max-grant-pause=500")
                    .run(context -> assertThat(context).getFailure().hasMessageContaining("max-grant-pause"));
        }
    }

    @Test
    @SuppressWarnings("deprecation") // RedisCredentialsProvider
    void theApplicationsCredentialProviderLogsIn() {
        RedisCredentialsProviderFactory credentials = new RedisCredentialsProviderFactory() {
            @Override
            public RedisCredentialsProvider createCredentialsProvider(RedisConfiguration servers) {
                return RedisCredentialsProvider.from(() -> RedisCredentials.just("default", "secret"));
            }
        };
        try (TestServer redis = TestServers.own(RedisLaunchConfig.PLAIN.with("--requirepass", "secret"))) {
            BootClass.LETTUCE_CUSTOMIZER
                    .addTo(
                            on(redis),
                            builder -> ((LettuceClientConfigurationBuilder) builder)
                                    .redisCredentialsProviderFactory(credentials))
                    .run(LockerPropertiesTest::assertLocks);
        }
    }

    @Test
    void theApplicationsSslBundleSecuresTheConnections(@TempDir Path folder) {
        TestCertificate tls = TestCertificate.make(folder, "san=ip:127.0.0.1");
        String certificate = tls.certificate().toString();
        int port = TestServers.freePort();
        try (TestServer redis = TestServers.own(RedisLaunchConfig.PLAIN
                .with(
                        "--tls-port",
                        Integer.toString(port),
                        "--tls-key-file",
                        tls.key().toString())
                .with("--tls-cert-file", certificate, "--tls-ca-cert-file", certificate))) {
            on(redis)
                    .withConfiguration(AutoConfigurations.of(SslAutoConfiguration.class))
                    .withPropertyValues(
                            "spring.data.redis.port=" + port,
                            "spring.data.redis.ssl.bundle=redis",
                            "spring.ssl.bundle.pem.redis.truststore.certificate=file:" + certificate,
                            "spring.ssl.bundle.pem.redis.keystore.certificate=file:" + certificate,
                            "spring.ssl.bundle.pem.redis.keystore.private-key=file:" + tls.key())
                    .run(LockerPropertiesTest::assertLocks);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"etcd", "kafka"})
    void aBackendThatCannotOpenLaterRefusesToTry(String scheme) {
        runner.withPropertyValues("locker.at=" + scheme + "://127.0.0.1:1/shop", "locker.fail-fast=false")
                .run(context -> assertThat(context)
                        .getFailure()
                        .hasMessageContainingAll("increase locker.startup-timeout", "scheme=" + scheme));
    }

    @Test
    void aStartThatFailsForAnUnreachableBackendNamesTheWayAroundIt() {
        runner.withPropertyValues("locker.at=redis://127.0.0.1:" + TestServers.freePort(), "locker.startup-timeout=0s")
                .run(context -> assertThat(context).getFailure().hasMessageContaining("set locker.fail-fast=false"));
    }

    @Test
    void theApplicationStartsWhileTheBackendIsDown() {
        try (TestServer redis = TestServers.own(RedisLaunchConfig.PLAIN)) {
            redis.kill();
            on(redis).withPropertyValues("locker.fail-fast=false").run(context -> {
                assertThat(ReportedHealth.of(context).status()).isEqualTo("DOWN");
                assertThatThrownBy(context.getBean(Job.class)::now).isInstanceOf(BackendUnavailableException.class);
                redis.launch();
                Await.until(
                        "the backend is up",
                        () -> ReportedHealth.of(context).status().equals("UP"));
                assertLocks(context);
            });
        }
    }

    @Test
    void migrationsRunBeforeLockerOpens(@TempDir Path migrations) throws Exception {
        Files.writeString(
                migrations.resolve("V1__locks.sql"), "create user app; create schema locks authorization app");
        try (TestServer postgres = TestServers.own(PostgresLaunchConfig.PLAIN)) {
            runner.withConfiguration(AutoConfigurations.of(BootClass.DATA_SOURCE.type(), BootClass.FLYWAY.type()))
                    .withPropertyValues(
                            "locker.use=data-source",
                            "locker.namespace=locks",
                            "locker.options.look-again=70ms",
                            "locker.options.connections=2",
                            "spring.datasource.url=jdbc:postgresql://127.0.0.1:" + postgres.port() + "/postgres",
                            "spring.datasource.username=app",
                            "spring.flyway.user=postgres",
                            "spring.flyway.locations=filesystem:" + migrations)
                    .run(context -> {
                        assertLocks(context);
                        assertThat(context.getBean(Locker.class).capabilities().lookAgain())
                                .hasMillis(70);
                    });
        }
    }

    @Test
    void runtimeHintsCoverResourcesProxiesAndFallbacks() {
        RuntimeHints hints = new RuntimeHints();
        new LockerRuntimeHints().registerHints(hints, getClass().getClassLoader());
        new ReflectiveRuntimeHintsRegistrar().registerRuntimeHints(hints, Job.class);
        assertThat(hints)
                .matches(RuntimeHintsPredicates.resource().forResource("io/locker/redis/swap.lua"))
                .matches(RuntimeHintsPredicates.resource().forResource("io/locker/jdbc/postgresql/schema.sql"))
                .matches(RuntimeHintsPredicates.proxies()
                        .forInterfaces(AopProxyUtils.completeJdkProxyInterfaces(Hold.class)))
                .matches(RuntimeHintsPredicates.proxies().forInterfaces(io.r2dbc.spi.Statement.class))
                .matches(RuntimeHintsPredicates.reflection()
                        .onMethod(org.springframework.r2dbc.connection.ConnectionHolder.class, "setConnection")
                        .invoke())
                .matches(RuntimeHintsPredicates.reflection().onType(PostgresBackendProvider.class))
                .matches(RuntimeHintsPredicates.reflection().onType(com.mongodb.client.MongoDatabase.class))
                .matches(RuntimeHintsPredicates.reflection()
                        .onMethod(Job.class, "later")
                        .invoke());
        assertThat(Objects.requireNonNull(hints.reflection().getTypeHint(LettuceConnectionFactory.class))
                        .fields())
                .anyMatch(field -> field.getName().equals("configuration"));
    }
}

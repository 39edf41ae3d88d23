package io.locker.benchmarks.migrate;

import static io.locker.benchmarks.migrate.LockAssertions.tries;
import static io.locker.testsupport.migration.Call.LONG_LEASE;
import static io.locker.testsupport.migration.Call.SHORT_LEASE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.api.AcquireOptions;
import io.locker.benchmarks.migrate.RedissonIdioms.Clients;
import io.locker.testkit.Await;
import io.locker.testsupport.migration.MigrationPage;
import io.locker.testsupport.server.RedisLaunchConfig;
import io.locker.testsupport.server.TestServer;
import io.locker.testsupport.server.TestServers;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.redisson.Redisson;
import org.redisson.api.RedissonClient;
import org.redisson.config.Config;
import org.redisson.config.NameMapper;

/** The page about Redisson, held against Redisson itself on the same Redis as Locker. */
@Tag("ci")
final class FromRedissonTest {
    private static final String TENANT = "tenant-a:";

    private static TestServer server;
    private static RedissonIdioms idioms;
    private static MigrationPage page;

    @BeforeAll
    static void connect() {
        server = TestServers.own(RedisLaunchConfig.PLAIN);
        idioms = new RedissonIdioms(
                new Clients<>(
                        Redisson.create(config(LONG_LEASE)),
                        Redisson.create(config(SHORT_LEASE)),
                        Redisson.create(config(LONG_LEASE))),
                new Clients<>(locker(LONG_LEASE), locker(SHORT_LEASE), locker(LONG_LEASE)));
        page = new MigrationPage(Path.of("../docs/migrate/from-redisson.md"), idioms.all());
    }

    private static Config config(Duration watchdog) {
        Config config = new Config()
                .setLockWatchdogTimeout(watchdog.toMillis())
                .setThreads(2)
                .setNettyThreads(2);
        config.useSingleServer()
                .setAddress(server.url())
                .setConnectionMinimumIdleSize(1)
                .setConnectTimeout((int) Await.EVENTUALLY.toMillis())
                .setSubscriptionTimeout((int) Await.EVENTUALLY.toMillis())
                .setTimeout((int) Await.EVENTUALLY.toMillis());
        return config;
    }

    private static Locker locker(Duration lease) {
        return Locker.open(
                server.url(), LockerOptions.defaults().withLease(lease).withRequestTimeout(Await.EVENTUALLY));
    }

    @AfterAll
    static void close() {
        if (idioms != null) {
            idioms.locker().all().forEach(Locker::close);
            idioms.redisson().all().forEach(client -> client.shutdown(0, 10, TimeUnit.SECONDS));
        }
        if (server != null) {
            server.close();
        }
    }

    @TestFactory
    List<DynamicTest> aTranslationDiffersOnlyAsThePageSays() {
        return page.compareOutcomes();
    }

    @Test
    void thePageHasARowForEachDifference() throws IOException {
        page.assertListsTheDifferences("After a failover", "What stays in Redis");
    }

    @Test
    void eachRowOfTheMappingIsTried() throws IOException {
        page.assertEachMappingIsTried("`Redisson.create(config)`", "`NameMapper`");
    }

    @Test
    void maxHoldRefusesTheLeasesThatMeanNoLimit() {
        for (int lease : List.of(-1, 0)) {
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> AcquireOptions.defaults().maxHold(Duration.ofSeconds(lease)));
        }
    }

    @Test
    void aNameMappersPrefixHasToMoveIntoTheName() {
        String name = UUID.randomUUID().toString();
        RedissonClient mapped = Redisson.create(config(LONG_LEASE).setNameMapper(new NameMapper() {
            @Override
            public String map(String key) {
                return TENANT + key;
            }

            @Override
            public String unmap(String key) {
                return key.substring(TENANT.length());
            }
        }));
        try {
            RedissonClient old = idioms.redisson().rival();
            Locker translated = idioms.locker().rival();
            assertKeepsOutOnly(mapped.getLock(name), old.getLock(TENANT + name), old.getLock(name));
            assertKeepsOutOnly(
                    idioms.locker().withLongLease().reentrantLock(TENANT + name),
                    translated.reentrantLock(TENANT + name),
                    translated.reentrantLock(name));
        } finally {
            mapped.shutdown(0, 10, TimeUnit.SECONDS);
        }
    }

    private static void assertKeepsOutOnly(Lock held, Lock ofTheSameTenant, Lock ofNoTenant) {
        held.lock();
        try {
            assertThat(tries(ofTheSameTenant)).isFalse();
            assertThat(tries(ofNoTenant)).isTrue();
        } finally {
            held.unlock();
        }
    }
}

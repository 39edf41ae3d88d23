package io.locker.benchmarks.migrate;

import static io.locker.benchmarks.migrate.LockAssertions.assertKeepsOut;
import static io.locker.benchmarks.migrate.LockAssertions.tries;
import static java.time.Duration.ofMinutes;
import static org.assertj.core.api.Assertions.assertThat;

import io.locker.BridgeLock;
import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.testsupport.server.RedisLaunchConfig;
import io.locker.testsupport.server.TestServer;
import io.locker.testsupport.server.TestServers;
import java.net.URI;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.Lock;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.redisson.Redisson;
import org.redisson.api.RedissonClient;
import org.redisson.config.Config;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;
import org.springframework.integration.redis.util.RedisLockRegistry;

/** Whoever takes both locks excludes those who know only the old one, and those who know only the new one. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("ci")
class SwitchOverTest {
    private final TestServer server = TestServers.own(RedisLaunchConfig.PLAIN);
    private final RedissonClient redisson = connectByRedisson();
    private final LettuceConnectionFactory connections =
            new LettuceConnectionFactory(URI.create(server.url()).getHost(), server.port());
    private final Locker locker =
            Locker.open(server.url(), LockerOptions.defaults().withLease(ofMinutes(5)));
    private final Locker secondClient =
            Locker.open(server.url(), LockerOptions.defaults().withLease(ofMinutes(5)));

    private RedissonClient connectByRedisson() {
        Config config = new Config();
        config.useSingleServer().setAddress(server.url());
        return Redisson.create(config);
    }

    @BeforeAll
    void connect() {
        connections.afterPropertiesSet();
        connections.start();
    }

    @AfterAll
    void close() {
        secondClient.close();
        locker.close();
        connections.destroy();
        redisson.shutdown();
        server.close();
    }

    private static boolean isFree(Locker client) {
        return client.lock("orders/42").inspect().isFree();
    }

    @Nested
    class FromRedissonOn {
        private final FromRedisson code = new FromRedisson(redisson, locker);

        @Test
        void bothAreHeldWhileTheWorkIsDone() throws Exception {
            AtomicInteger done = new AtomicInteger();

            code.both(hold -> {
                assertThat(tries(redisson.getLock("orders:42"))).isFalse();
                assertThat(isFree(secondClient)).isFalse();
                done.incrementAndGet();
            });

            assertThat(done).hasValue(1);
            assertThat(tries(redisson.getLock("orders:42"))).isTrue();
            assertThat(isFree(secondClient)).isTrue();
        }

        @Test
        void theCodeBeforeTheMigrationWorks() throws Exception {
            AtomicInteger done = new AtomicInteger();
            AtomicLong token = new AtomicLong();

            code.before(done::incrementAndGet);
            assertThat(code.beforeWithin(done::incrementAndGet)).isTrue();
            code.beforeFenced(token::set);

            assertThat(done).hasValue(2);
            assertThat(token.get()).isPositive();
        }

        @Test
        void aTokenOfTheNewLockIsGreaterThanOneOfTheOldLock() throws Exception {
            AtomicLong old = new AtomicLong();
            AtomicLong present = new AtomicLong();

            code.beforeFenced(old::set);
            code.both(hold -> present.set(hold.token().value()));

            assertThat(present.get()).isGreaterThan(old.get());
        }
    }

    @Nested
    class FromSpringOn {
        private final RedisLockRegistry registry = new RedisLockRegistry(connections, "locks");
        private final FromSpring code = new FromSpring(registry, locker);

        @Test
        void bothAreHeldWhileTheWorkIsDone() throws Exception {
            RedisLockRegistry other = new RedisLockRegistry(connections, "locks");
            AtomicInteger done = new AtomicInteger();

            code.both(hold -> {
                assertThat(tries(other.obtain("orders:42"))).isFalse();
                assertThat(isFree(secondClient)).isFalse();
                done.incrementAndGet();
            });

            assertThat(done).hasValue(1);
            assertThat(tries(other.obtain("orders:42"))).isTrue();
        }

        @Test
        void theCodeBeforeTheMigrationWorks() throws Exception {
            AtomicInteger done = new AtomicInteger();

            code.before(done::incrementAndGet);
            assertThat(code.beforeWithin(done::incrementAndGet)).isTrue();

            assertThat(done).hasValue(2);
        }
    }

    @Test
    void aBridgeAndTheLocksOfRedissonExcludeEachOther() {
        // region redisson-bridge
        Lock newLock = locker.reentrantLock("orders/42");
        Lock both = new BridgeLock(redisson.getLock("orders:42"), newLock);
        // endregion
        assertExclusion(both, redisson.getLock("orders:42"));
    }

    @Test
    void aBridgeAndTheLocksOfARegistryExcludeEachOther() {
        Lock both = new BridgeLock(
                new RedisLockRegistry(connections, "locks").obtain("orders:42"),
                locker.lock("orders/42").asJucLock());
        assertExclusion(both, new RedisLockRegistry(connections, "locks").obtain("orders:42"));
    }

    private void assertExclusion(Lock bridge, Lock old) {
        for (Lock neighbour : List.of(secondClient.lock("orders/42").asJucLock(), old)) {
            assertKeepsOut(bridge, neighbour);
            assertKeepsOut(neighbour, bridge);
        }
    }
}

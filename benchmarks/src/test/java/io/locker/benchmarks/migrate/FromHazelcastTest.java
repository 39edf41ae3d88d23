package io.locker.benchmarks.migrate;

import static io.locker.benchmarks.migrate.LockAssertions.assertKeepsOut;
import static io.locker.benchmarks.migrate.LockAssertions.tries;
import static java.time.Duration.ofMinutes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.hazelcast.config.Config;
import com.hazelcast.config.NetworkConfig;
import com.hazelcast.core.Hazelcast;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.cp.lock.FencedLock;
import io.locker.BridgeLock;
import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.api.LostMonitorException;
import io.locker.api.ReentrantDistributedLock;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.Lock;
import java.util.function.LongConsumer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** Runs the snippets of the guide "From Hazelcast", with one embedded member. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("ci")
class FromHazelcastTest {
    private final HazelcastInstance hazelcast = Hazelcast.newHazelcastInstance(loopbackOnly());
    private final Locker locker =
            Locker.open("memory:", LockerOptions.defaults().withLease(ofMinutes(5)));

    /** By default, a member listens on all interfaces, probes for clouds and peers, and reports to its vendor. */
    private static Config loopbackOnly() {
        Config config = new Config()
                .setProperty("hazelcast.phone.home.enabled", "false")
                .setProperty("hazelcast.socket.bind.any", "false")
                .setProperty("hazelcast.local.localAddress", "127.0.0.1")
                .setProperty("hazelcast.logging.type", "none");
        NetworkConfig network = config.getNetworkConfig().setPort(0);
        network.getJoin().getAutoDetectionConfig().setEnabled(false);
        network.getJoin().getMulticastConfig().setEnabled(false);
        return config;
    }

    @AfterAll
    void close() {
        locker.close();
        hazelcast.getLifecycleService().terminate();
    }

    private Lock bridge() {
        // region hazelcast-bridge
        FencedLock old = hazelcast.getCPSubsystem().getLock("orders-42");
        Lock both = new BridgeLock(old, locker.reentrantLock("orders/42"));
        // endregion
        return both;
    }

    private void withLockerAlone(LongConsumer work) {
        // region hazelcast-after
        ReentrantDistributedLock lock = locker.reentrantLock("orders/42");
        lock.lock();
        try {
            work.accept(lock.token().value()); // replaces getFence()
        } finally {
            lock.unlock();
        }
        // endregion
    }

    @Test
    void theBridgeAndEachSingleLockExcludeEachOther() {
        for (Lock single :
                List.of(hazelcast.getCPSubsystem().getLock("orders-42"), locker.reentrantLock("orders/42"))) {
            assertKeepsOut(bridge(), single);
            assertKeepsOut(single, bridge());
        }
    }

    @Test
    void theBridgeIsReentrant() {
        Lock outer = bridge();
        outer.lock();
        try {
            Lock inner = bridge();
            assertThat(inner.tryLock()).isTrue();
            inner.unlock();
            assertThat(tries(bridge())).isFalse();
        } finally {
            outer.unlock();
        }
        assertThat(tries(bridge())).isTrue();
    }

    @Test
    void theTokenStaysOnReentryAndRisesWithTheNextGrant() {
        List<Long> tokens = new ArrayList<>();

        withLockerAlone(token -> {
            tokens.add(token);
            withLockerAlone(tokens::add);
        });
        withLockerAlone(tokens::add);

        assertThat(tokens.get(1)).isEqualTo(tokens.get(0)).isLessThan(tokens.get(2));
    }

    @Test
    void unlockReportsALoss() {
        assertThatThrownBy(
                        () -> withLockerAlone(token -> locker.lock("orders/42").breakHolds("a test")))
                .isInstanceOf(LostMonitorException.class);
    }
}

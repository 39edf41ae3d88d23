package io.locker.redis;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.redis.support.RedisConsole;
import io.locker.spi.StoreBackend;
import io.locker.testkit.Await;
import io.locker.testkit.TestProcess;
import io.locker.testsupport.server.FaultProxy;
import io.locker.testsupport.server.RedisLaunchConfig;
import io.locker.testsupport.server.TestServer;
import io.locker.testsupport.server.TestServers;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** A client finds the primary when some nodes of its address are gone, silent or out of date. */
@Tag("ci")
final class RedisDiscoveryTest extends RedisFaultTestBase {
    private static String sentinelAddress(TestServer sentinel) {
        return "redis-sentinel://127.0.0.1:" + sentinel.port() + "#mymaster";
    }

    @Test
    void aSentinelThatNamesASilentServerDoesNotKeepANewClientOut() {
        try (FaultProxy oldPrimary = new FaultProxy(server().port());
                TestServer fresh = TestServers.own(new SentinelLaunchConfig(server().port()))) {
            oldPrimary.freeze();
            try (TestServer stale = TestServers.own(new SentinelLaunchConfig(oldPrimary.port()));
                    StoreBackend store = RedisTestStore.open(
                            "redis-sentinel://127.0.0.1:" + stale.port() + ",127.0.0.1:" + fresh.port() + "#mymaster",
                            LONG)) {
                assertThat(take(store).applied()).isTrue();
            }
        }
    }

    @Test
    @EnabledOnOs(value = OS.LINUX, disabledReason = "The test needs several loopback addresses.")
    void aClientPassesAReplicaAmongTheAddressesOfAName(@TempDir Path folder) throws IOException {
        Path hosts = Files.writeString(folder.resolve("hosts"), "127.0.0.2 redis.test\n127.0.0.3 redis.test\n");
        int port = TestServers.freePort();
        try (TestServer replica = TestServers.own(
                        RedisLaunchConfig.PLAIN.with("--replicaof", "127.0.0.1", Integer.toString(server().port())));
                FaultProxy first = new FaultProxy(new InetSocketAddress("127.0.0.2", port), replica.port());
                FaultProxy second = new FaultProxy(new InetSocketAddress("127.0.0.3", port), server().port())) {
            TestProcess.Result result = TestProcess.java(
                            List.of("-Djdk.net.hosts.file=" + hosts),
                            LockTakingProgram.class,
                            "redis://redis.test:" + port)
                    .run();

            assertThat(result.requireSuccess()).contains("done");
            assertThat(first.connections()).isPositive();
            assertThat(second.connections()).isPositive();
        }
    }

    @Test
    void withoutSentinelsAClientReturnsToItsPrimary() {
        try (TestServer sentinel = TestServers.own(new SentinelLaunchConfig(server().port()));
                StoreBackend store = RedisTestStore.open(sentinelAddress(sentinel), LONG)) {
            take(store);
            sentinel.kill();
            configure("CLIENT", "KILL", "TYPE", "normal", "SKIPME", "yes");

            assertThat(store.read(NAME).document()).isEqualTo("held");
        }
    }

    @Test
    void aSuspendedClientLeavesItsSentinelsToo() {
        try (TestServer sentinel = TestServers.own(new SentinelLaunchConfig(server().port()));
                FaultProxy counter = new FaultProxy(sentinel.port());
                StoreBackend store =
                        RedisTestStore.open("redis-sentinel://127.0.0.1:" + counter.port() + "#mymaster", LONG)) {
            Await.until("the client watches the Sentinel", () -> counter.connections() > 1);

            store.suspend();

            Await.until("no connection is left", () -> counter.openConnections() == 0);
            assertThat(take(store).applied()).isTrue();
        }
    }

    /** The Sentinels may have replaced it while it was down. */
    @Test
    void withoutSentinelsAClientDoesNotReturnToARestartedPrimary() {
        open().close();
        try (TestServer sentinel = TestServers.own(new SentinelLaunchConfig(server().port()));
                StoreBackend store = RedisTestStore.open(sentinelAddress(sentinel), SHORT.multipliedBy(2))) {
            sentinel.kill();
            server().restartEmpty();

            nothingChanged(() -> store.read(NAME));
        }
    }

    /** The primary answers after more than an equal share of the request timeout. */
    @Test
    void aSlowPrimaryIsReachedHoweverManyNodesAreListed() {
        try (FaultProxy slow = new FaultProxy(server().port());
                FaultProxy silent = new FaultProxy(server().port())) {
            silent.freeze();
            slow.freeze();
            Thread thaw = new Thread(() -> {
                Await.until("the client connects", () -> slow.connections() > 0);
                Await.letPass(LONG.dividedBy(2).plus(Duration.ofSeconds(1)));
                slow.thaw();
            });
            thaw.start();

            RedisTestStore.open("redis://127.0.0.1:" + slow.port() + ",127.0.0.1:" + silent.port(), LONG)
                    .close();

            assertThat(slow.connections()).isOne();
        }
    }

    @Test
    void oneListedClusterNodeIsEnoughEvenAfterItIsGone() {
        try (ReplicatedShard shard = new ReplicatedShard();
                StoreBackend store = RedisTestStore.open(shard.primary.url(), LONG);
                RedisConsole console = RedisConsole.of(shard.primary.port())) {
            take(store);
            console.awaitReplica();
            shard.primary.kill();
            shard.promoteReplica();

            assertThat(store.read(NAME).document()).isEqualTo("held");

            ReplicatedShard.ask(shard.replica, "CLIENT", "KILL", "TYPE", "normal", "SKIPME", "yes");
            assertThat(store.read(NAME).document()).isEqualTo("held");
        }
    }

    @Test
    void anUnrelatedClusterAtALearnedAddressIsNotUsed() {
        open().close();
        try (ReplicatedShard shard = new ReplicatedShard();
                StoreBackend store = RedisTestStore.open(shard.primary.url(), SHORT.multipliedBy(2))) {
            take(store);
            shard.primary.kill();
            shard.replica.restartEmpty();
            ReplicatedShard.ask(shard.replica, "CLUSTER", "ADDSLOTSRANGE", "0", "16383");
            Await.until(
                    "the other cluster is up",
                    () -> ReplicatedShard.ask(shard.replica, "CLUSTER", "INFO")
                            .text()
                            .contains("cluster_state:ok"));

            nothingChanged(() -> store.read(NAME));
        }
    }
}

package io.locker.redis;

import static io.locker.api.AcquireOptions.within;
import static org.assertj.core.api.Assertions.assertThat;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.api.Hold;
import io.locker.api.Loss;
import io.locker.api.Release;
import io.locker.redis.support.RedisConsole;
import io.locker.testkit.Await;
import io.locker.testkit.DetectsKnownFault;
import io.locker.testkit.check.ResourceAccess.Kind;
import io.locker.testkit.resource.MemoryFencedResource;
import io.locker.testsupport.server.RedisLaunchConfig;
import io.locker.testsupport.server.TestServer;
import io.locker.testsupport.server.TestServers;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.Timeout;

/** Tests faults that make the server lose data under load. A guard never accepts an older token after a newer one. */
@Timeout(120)
final class RedisDataLossTest {
    private static final String WITHOUT_PAUSE = "?maxGrantPause=0";
    private static final int TIMES = 3;
    private static final int SOME_GRANTS = 200;

    private TestServer primary =
            TestServers.own(RedisLaunchConfig.PLAIN.with("--appendonly", "yes", "--repl-diskless-sync-delay", "0"));
    private TestServer replica = primary;

    @AfterEach
    void endServers() {
        primary.close();
        replica.close();
    }

    private void startReplica() {
        replica = TestServers.own(RedisLaunchConfig.PLAIN.with(
                "--replicaof", "127.0.0.1", Integer.toString(primary.port()), "--repl-diskless-sync-delay", "0"));
        awaitInStep();
    }

    private void awaitInStep() {
        try (RedisConsole console = RedisConsole.of(replica.port())) {
            Await.until(
                    "the replica is in step",
                    () -> console.fact("replication", "master_link_status").equals("up"));
        }
    }

    /** Stops the replica from receiving the primary's writes. */
    private void cutReplication() {
        try (RedisConsole console = RedisConsole.of(replica.port())) {
            console.ask("REPLICAOF", "127.0.0.1", "1");
        }
    }

    private void promote() {
        try (RedisConsole console = RedisConsole.of(replica.port())) {
            console.ask("REPLICAOF", "NO", "ONE");
        }
    }

    /** Returns an address with both servers, of which the client uses the primary. */
    private String bothServers() {
        return "redis://127.0.0.1:" + primary.port() + ",127.0.0.1:" + replica.port();
    }

    @Test
    @DetectsKnownFault({"A4", "B1", "C9", "U13"})
    void afterAFailoverLaterTokensAreGreater(TestInfo test) throws Exception {
        startReplica();
        try (RedisLoad load = new RedisLoad(bothServers())) {
            load.awaitGrants(SOME_GRANTS);
            // The last writes of the primary are lost with it.
            cutReplication();
            load.awaitGrants(SOME_GRANTS);
            load.loseData(primary::kill);
            promote();
            long healed = System.nanoTime();

            Duration recovery = load.awaitEverybody(RedisLoad.RECOVERY, healed);
            load.awaitGrants(SOME_GRANTS);
            load.end().print(test, recovery);
        }
    }

    @Test
    @DetectsKnownFault({"A4", "A10", "U3", "U13"})
    void theGuardRefusesAHolderThatAFailoverLost() throws Exception {
        startReplica();
        LockerOptions options = LockerOptions.defaults().withLease(Duration.ofSeconds(10));
        MemoryFencedResource resource = new MemoryFencedResource();
        try (Locker alice = Locker.open(bothServers(), options.withHolder("alice"));
                Locker bob = Locker.open(bothServers() + WITHOUT_PAUSE, options.withHolder("bob"))) {
            // Alice's session is known to both servers, her hold only to the one that dies.
            alice.lock("other").acquire(within(Await.SOON)).close();
            Await.until("the replica has all", this::isReplicaInStep);
            cutReplication();
            Hold forgotten = alice.lock("orders/42").acquire(within(Await.SOON));
            assertThat(resource.access(forgotten.token(), "alice", Kind.WRITE)).isTrue();
            primary.kill();
            promote();

            Hold present = bob.lock("orders/42").acquire(within(Await.SOON));

            // It does not matter whether Alice knows yet: she finds out when her wake-up connection reconnects.
            assertThat(present.token()).isGreaterThan(forgotten.token());
            assertThat(resource.access(present.token(), "bob", Kind.WRITE)).isTrue();
            assertThat(resource.access(forgotten.token(), "alice", Kind.WRITE)).isFalse();
            // Alice sees the new holder. Her release does not affect it, and reports that she had lost the lock.
            assertThat(alice.lock("orders/42").inspect().holders())
                    .singleElement()
                    .satisfies(holder -> assertThat(holder.holder()).isEqualTo("bob"));
            assertThat(forgotten.release()).isEqualTo(Release.ALREADY_LOST);
            assertThat(present.isValid()).isTrue();
            present.close();
        }
    }

    @Test
    void aReleaseThatAFailoverLostIsRepeated() throws Exception {
        startReplica();
        try (Locker alice = Locker.open(bothServers());
                Locker bob = Locker.open(bothServers() + WITHOUT_PAUSE)) {
            Hold hold = alice.lock("orders/42").acquire(within(Await.SOON));
            Await.until("the replica has all", this::isReplicaInStep);
            cutReplication();
            hold.close();
            // Alice caches the state of an unused lock for a second.
            Await.letPass(Duration.ofSeconds(2));
            primary.kill();
            promote();

            Await.until(
                    "the lock is free", () -> bob.lock("orders/42").tryAcquire().isPresent());
        }
    }

    private boolean isReplicaInStep() {
        try (RedisConsole here = RedisConsole.of(primary.port());
                RedisConsole there = RedisConsole.of(replica.port())) {
            return here.fact("replication", "master_repl_offset")
                    .equals(there.fact("replication", "slave_repl_offset"));
        }
    }

    @Test
    @DetectsKnownFault({"B1", "B2", "C9"})
    void afterFlushallLaterTokensAreGreater(TestInfo test) throws Exception {
        try (RedisLoad load = new RedisLoad(primary.url());
                RedisConsole console = RedisConsole.of(primary.port())) {
            Duration worst = Duration.ZERO;
            for (int i = 0; i < TIMES; i++) {
                load.awaitGrants(SOME_GRANTS);
                long healed = System.nanoTime();
                load.loseData(() -> console.ask("FLUSHALL"));
                Duration recovery = load.awaitEverybody(RedisLoad.RECOVERY, healed);
                worst = recovery.compareTo(worst) > 0 ? recovery : worst;
            }
            load.end().print(test, worst);
        }
    }

    @Test
    @DetectsKnownFault({"B1", "B3", "C9"})
    void afterAKillAndARestartLaterTokensAreGreater(TestInfo test) throws Exception {
        try (RedisLoad load = new RedisLoad(primary.url())) {
            Duration worst = Duration.ZERO;
            for (int i = 0; i < TIMES; i++) {
                load.awaitGrants(SOME_GRANTS);
                primary.kill();
                primary.restart();
                Duration recovery = load.awaitEverybody(RedisLoad.RECOVERY, System.nanoTime());
                worst = recovery.compareTo(worst) > 0 ? recovery : worst;
            }
            RedisLoad.Report report = load.end();
            report.print(test, worst);
            // Every acknowledged write was already in the append-only file, so nothing was lost.
            load.requireNoOverlap(report);
        }
    }

    @Test
    @DetectsKnownFault({"B1", "B2", "C9"})
    void afterALossOfAllDataLaterTokensAreGreater(TestInfo test) throws Exception {
        primary.close();
        primary = TestServers.own(RedisLaunchConfig.PLAIN);
        try (RedisLoad load = new RedisLoad(primary.url())) {
            load.awaitGrants(SOME_GRANTS);
            load.loseData(primary::kill);
            primary.restart();
            Duration recovery = load.awaitEverybody(RedisLoad.RECOVERY, System.nanoTime());
            load.awaitGrants(SOME_GRANTS);
            load.end().print(test, recovery);
        }
    }

    @Test
    @DetectsKnownFault({"A6", "U1"})
    void aHolderIsToldWhenItsSessionIsGone() throws Exception {
        LockerOptions options = LockerOptions.defaults().withLease(Duration.ofSeconds(6));
        try (Locker locker = Locker.open(primary.url(), options);
                RedisConsole console = RedisConsole.of(primary.port())) {
            Hold hold = locker.lock("orders/42").acquire(within(Await.SOON));
            console.ask("FLUSHALL");

            Loss loss = Await.get(hold.lost().toCompletableFuture(), Duration.ofSeconds(5));

            assertThat(loss.reason()).isEqualTo(Loss.Reason.EXPIRED);
            assertThat(hold.isValid()).isFalse();
        }
    }
}

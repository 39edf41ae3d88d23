package io.locker.redis;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.redis.support.RedisConsole;
import io.locker.spi.Check;
import io.locker.spi.Checkup.Status;
import io.locker.spi.Question;
import io.locker.testkit.Await;
import io.locker.testkit.Examination;
import io.locker.testsupport.health.HealthContract;
import io.locker.testsupport.health.Plants;
import io.locker.testsupport.server.RedisLaunchConfig;
import io.locker.testsupport.server.TestServer;
import io.locker.testsupport.server.TestServers;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What {@code locker doctor} finds on a real Redis. */
@Tag("ci")
final class RedisExaminerTest extends HealthContract {
    private static final RedisLaunchConfig SOUND =
            RedisLaunchConfig.PLAIN.with("--appendonly", "yes", "--appendfsync", "always");

    private void assertFinds(String address, String pattern) {
        assertThat(examine(address).findings()).singleElement().asString().matches(pattern);
    }

    @Test
    void aHealthyServerHasNoFindingsAndGetsNoKey() {
        try (TestServer server = TestServers.own(SOUND);
                RedisConsole console = RedisConsole.of(server.port())) {
            console.ask("FLUSHALL");
            Examination examination = examine(server.url());

            assertThat(examination.results()).hasSize(7).allMatch(result -> result.status() == Status.SOUND);
            assertThat(examination.isSetUp()).isFalse();
            assertThat(console.keys("*")).isEmpty();
            assertThat(Examination.of(new RedisBackendProvider(), server.url(), Duration.ofHours(1))
                            .findings())
                    .singleElement()
                    .asString()
                    .startsWith("CLOCK TOKENS_INCREASE");
        }
    }

    @Test
    @Plants({Question.RESTART, Question.SPACE, Question.DELETION})
    void eachPlantedSettingIsFound() {
        try (TestServer server = TestServers.own(SOUND);
                RedisConsole console = RedisConsole.of(server.port())) {
            console.ask("CONFIG", "SET", "maxmemory", "1gb");
            assertThat(examine(server.url()).findings()).isEmpty();
            assertThat(awaitAnswer(server.url(), Question.RESTART, Status.SOUND))
                    .contains("appendfsync is always", "The disk was not examined", "configuration file");
            assertThat(awaitAnswer(server.url(), Question.SPACE, Status.SOUND)).contains("used_memory=", "The disk");
            for (List<String> planted : List.of(
                    List.of("appendfsync", "everysec", "always", "DURABILITY DURABLE .*appendfsync=everysec.*"),
                    List.of("no-appendfsync-on-rewrite", "yes", "no", "DURABILITY DURABLE .*rewrite=yes"),
                    List.of("maxmemory-policy", "volatile-lru", "noeviction", "CAPACITY LINEARIZABLE .*volatile-lru.*"),
                    List.of("maxmemory", "1", "0", "CAPACITY PROGRESS .*"),
                    List.of("appendonly", "no", "no", "DURABILITY DURABLE .*appendonly=no"))) {
                console.ask("CONFIG", "SET", planted.get(0), planted.get(1));
                assertFinds(server.url(), planted.get(3));
                console.ask("CONFIG", "SET", planted.get(0), planted.get(2));
            }
        }
    }

    @Test
    void waitMustMatchTheNumberOfReplicas() {
        try (TestServer primary = TestServers.own(SOUND.with("--repl-diskless-sync-delay", "0"));
                TestServer replica = TestServers.own(RedisLaunchConfig.PLAIN);
                RedisConsole console = RedisConsole.of(primary.port());
                RedisConsole follower = RedisConsole.of(replica.port())) {
            assertFinds(primary.url() + "?wait=1", "REPLICATION PROGRESS .*replicas=0 wait=1");

            follower.ask("REPLICAOF", "127.0.0.1", Integer.toString(primary.port()));
            console.awaitReplica();

            assertFinds(primary.url(), "REPLICATION LINEARIZABLE .*replicas=1 wait=0");
            assertThat(examine(primary.url() + "?wait=1").findings()).isEmpty();
        }
    }

    @Test
    void aSentinelThatDetectsFailuresTooLateIsFound() {
        try (TestServer primary = TestServers.own(SOUND);
                TestServer sentinel = TestServers.own(new SentinelLaunchConfig(primary.port()));
                RedisConsole console = RedisConsole.of(sentinel.port())) {
            String address = "redis-sentinel://127.0.0.1:" + sentinel.port() + "#mymaster";
            assertThat(examine(address).results()).hasSize(9).allMatch(result -> result.status() == Status.SOUND);

            console.ask("SENTINEL", "SET", "mymaster", "down-after-milliseconds", "30000");

            assertFinds(address, "REPLICATION PROGRESS .*down-after-milliseconds=30000.*");
        }
    }

    @Test
    void settingsThatTheUserMayNotReadAreNotChecked() {
        try (TestServer server = TestServers.own(SOUND);
                RedisConsole console = RedisConsole.of(server.port())) {
            String address = server.url().replace("//", "//app:secret@");
            console.ask("ACL", "SETUSER", "app", "on", ">secret", "~*", "&*", "+@all", "-config");
            assertThat(examine(address).checks(Status.NOT_CHECKED)).containsExactly(Check.DURABILITY);

            console.ask("ACL", "SETUSER", "app", "-info", "-time");
            assertFinds(address, "RIGHTS PROGRESS .*NOPERM.*");
            console.ask("ACL", "SETUSER", "app", "+time");
            address += "?allowEviction=true";
            assertThat(examine(address).checks(Status.SOUND))
                    .containsExactly(Check.CONNECTION, Check.WAKE_UPS, Check.CLOCK);
            assertThat(examine(address).findings()).isEmpty();

            console.ask("ACL", "SETUSER", "app", "-publish");
            assertFinds(address, "WAKE_UPS PROMPT_WAKE_UP .*NOPERM.*");
            console.ask("ACL", "SETUSER", "app", "+publish", "resetchannels");
            assertFinds(address, "WAKE_UPS PROMPT_WAKE_UP .*NOPERM.*");
        }
    }

    @Test
    @Tag("slow")
    @Plants(Question.MEMBER_LOSS)
    void aDeadReplicaIsFoundThroughASentinelOrTheAddress() {
        try (TestServer primary = TestServers.own(SOUND.with("--repl-diskless-sync-delay", "0"));
                TestServer replica =
                        TestServers.own(SOUND.with("--replicaof", "127.0.0.1", Integer.toString(primary.port())));
                TestServer sentinel = TestServers.own(new SentinelLaunchConfig(primary.port()))) {
            String address = "redis-sentinel://127.0.0.1:" + sentinel.port();
            Await.until(
                    "the Sentinel knows the replica",
                    () -> !ReplicatedShard.ask(sentinel, "SENTINEL", "REPLICAS", "mymaster")
                            .list()
                            .isEmpty());
            assertThat(awaitAnswer(address + "#mymaster?wait=1", Question.MEMBER_LOSS, Status.NOT_CHECKED))
                    .contains("every replica");

            replica.kill();

            awaitDown(address + "#mymaster", replica);
            awaitDown(primary.url() + ",127.0.0.1:" + replica.port(), replica);
        }
    }

    @Test
    @Tag("slow")
    void aClusterOfOnePrimaryAndItsDeadNodeAreFound() {
        try (ReplicatedShard shard = new ReplicatedShard()) {
            assertThat(awaitAnswer(shard.primary.url() + "?wait=1", Question.MEMBER_LOSS, Status.FINDING))
                    .contains("primaries=1");

            shard.replica.kill();

            awaitDown(shard.primary.url(), shard.replica);
        }
    }

    @Test
    void fewerSentinelsThanTheQuorumAreFound() {
        try (TestServer primary = TestServers.own(SOUND);
                TestServer sentinel = TestServers.own(new SentinelLaunchConfig(primary.port()));
                RedisConsole console = RedisConsole.of(sentinel.port())) {
            String address = "redis-sentinel://127.0.0.1:" + sentinel.port() + "#mymaster";
            console.ask("SENTINEL", "SET", "mymaster", "quorum", "2");
            assertFinds(address, "REPLICATION PROGRESS .*knownSentinels=1 quorum=2");

            console.ask("ACL", "SETUSER", "default", "-sentinel|ckquorum");
            assertFinds(address, "REPLICATION PROGRESS .*knownSentinels=1 quorum=2");

            console.ask("SENTINEL", "SET", "mymaster", "quorum", "1");
            assertThat(examine(address).findings()).isEmpty();
            assertThat(examine(address).checks(Status.NOT_CHECKED)).containsExactly(Check.REPLICATION);
        }
    }

    @Test
    @Tag("slow")
    @Plants(Question.MEMBER_LOSS)
    void aReplicaCountsOnlyIfItConfirmsWritesAndMayBePromoted() {
        try (TestServer primary = TestServers.own(SOUND.with("--repl-diskless-sync-delay", "600"));
                TestServer replica = TestServers.own(SOUND.with(
                        "--replica-priority", "0", "--replicaof", "127.0.0.1", Integer.toString(primary.port())))) {
            String address = primary.url() + "?wait=1";
            awaitFinding(address, "state=wait_bgsave");

            ReplicatedShard.ask(primary, "CONFIG", "SET", "repl-diskless-sync-delay", "0");
            assertThat(awaitAnswer(address, Question.MEMBER_LOSS, Status.NOT_CHECKED))
                    .doesNotContain("survive");
            try (TestServer sentinel = TestServers.own(new SentinelLaunchConfig(primary.port()))) {
                awaitFinding(
                        "redis-sentinel://127.0.0.1:" + sentinel.port() + "#mymaster?wait=1", "replica-priority=0");
            }

            replica.freeze();
            awaitFinding(address, "notConfirming=[127.0.0.1:" + replica.port());
            replica.thaw();
        }
    }

    @Test
    @Tag("slow")
    @Plants(Question.MEMBER_LOSS)
    void aClusterNeedsAReplicaThatItMayPromoteAndClientsReach() {
        List<String> buses = List.of("" + TestServers.freePort(), "" + TestServers.freePort());
        try (ReplicatedShard shard = new ReplicatedShard();
                TestServer second = ReplicatedShard.startNode(buses.get(0));
                TestServer third = ReplicatedShard.startNode(buses.get(1))) {
            ReplicatedShard.ask(shard.primary, "CLUSTER", "DELSLOTS", "0", "1");
            for (int slot = 0; slot < 2; slot++) {
                TestServer node = List.of(second, third).get(slot);
                ReplicatedShard.ask(node, "CLUSTER", "SET-CONFIG-EPOCH", "" + (100 + slot));
                ReplicatedShard.ask(node, "CLUSTER", "ADDSLOTS", "" + slot);
                ReplicatedShard.ask(shard.primary, "CLUSTER", "MEET", "127.0.0.1", "" + node.port(), buses.get(slot));
            }
            String address = shard.primary.url() + "?wait=1";
            assertThat(awaitAnswer(address, Question.MEMBER_LOSS, Status.NOT_CHECKED))
                    .contains("every replica");

            int closed = TestServers.freePort();
            ReplicatedShard.ask(shard.replica, "CONFIG", "SET", "cluster-announce-port", "" + closed);
            awaitFinding(address, "unreachable=[127.0.0.1:" + closed + "]");

            ReplicatedShard.ask(shard.replica, "CONFIG", "SET", "cluster-replica-no-failover", "yes");
            awaitFinding(address, "primaries=3 cluster-replica-no-failover=yes");
        }
    }

    private void awaitDown(String address, TestServer dead) {
        awaitFinding(address, "down=[127.0.0.1:" + dead.port() + "]");
    }

    private void awaitFinding(String address, String text) {
        Await.until(
                Await.EVENTUALLY,
                "a finding has " + text,
                () -> examine(address).findings().stream().anyMatch(finding -> finding.contains(text)));
    }

    @Test
    void connectionsAndTheMachinesMemoryCountTowardsSpace() {
        try (TestServer server = TestServers.own(SOUND.with("--maxmemory", "100mb"));
                RedisConsole console = RedisConsole.of(server.port())) {
            assertThat(awaitAnswer(server.url(), Question.SPACE, Status.SOUND))
                    .contains("maxclients=", "size of requests");

            console.ask("CONFIG", "SET", "maxmemory", "1000000gb");
            assertThat(awaitAnswer(server.url(), Question.SPACE, Status.NOT_CHECKED))
                    .contains("total_system_memory=");

            console.ask("CONFIG", "SET", "maxclients", "5");
            assertThat(awaitAnswer(server.url(), Question.SPACE, Status.FINDING))
                    .contains("setting=maxclients");
        }
    }
}

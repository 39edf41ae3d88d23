package io.locker.redis;

import static io.locker.api.AcquireOptions.within;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.api.BackendUnavailableException;
import io.locker.api.Hold;
import io.locker.api.LockName;
import io.locker.api.LockTimeoutException;
import io.locker.redis.resp.RedisReply;
import io.locker.redis.support.RedisConsole;
import io.locker.spi.StoreBackend;
import io.locker.spi.StoreSessions.NewSession;
import io.locker.testkit.Await;
import io.locker.testkit.DetectsKnownFault;
import io.locker.testkit.WakeRecorder;
import io.locker.testsupport.server.RedisLaunchConfig;
import io.locker.testsupport.server.TestServer;
import io.locker.testsupport.server.TestServers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.Timeout;

/** Tests a primary and a replica that a Sentinel monitors. */
@Timeout(180)
@Tag("ci")
final class RedisSentinelTest {
    private static final LockName NAME = new LockName("orders/42");
    private static final int SOME_GRANTS = 200;

    private final TestServer primary = TestServers.own(RedisLaunchConfig.PLAIN.with("--repl-diskless-sync-delay", "0"));
    private final TestServer replica = TestServers.own(RedisLaunchConfig.PLAIN.with(
            "--replicaof", "127.0.0.1", Integer.toString(primary.port()), "--repl-diskless-sync-delay", "0"));
    private final TestServer sentinel = TestServers.own(new SentinelLaunchConfig(primary.port()));
    private final String uri = "redis-sentinel://127.0.0.1:" + sentinel.port() + "/0#mymaster";

    @BeforeEach
    void awaitAll() {
        awaitReplica(primary, sentinel);
    }

    /**
     * Waits until a failover would lose nothing. A new replica reports its link as up before it receives writes, which
     * the primary withholds until the replica's next acknowledgement.
     */
    static void awaitReplica(TestServer primary, TestServer sentinel) {
        try (RedisConsole console = RedisConsole.of(primary.port())) {
            Await.until("the replica has all writes", () -> {
                console.ask("PUBLISH", "replicated", "");
                return console.ask("WAIT", "1", "100").isNumber(1);
            });
        }
        try (RedisConsole console = RedisConsole.of(sentinel.port())) {
            Await.until("the Sentinel knows the replica", () -> knowsReplica(console));
        }
    }

    private static boolean knowsReplica(RedisConsole console) {
        RedisReply said = console.ask("SENTINEL", "REPLICAS", "mymaster");
        if (said.list().isEmpty()) {
            return false;
        }
        List<String> facts = new ArrayList<>();
        for (int at = 0; at < said.at(0).list().size(); at++) {
            facts.add(said.at(0).at(at).text());
        }
        return facts.get(facts.indexOf("master-link-status") + 1).equals("ok");
    }

    @Test
    void locksAreOnThePrimary() throws Exception {
        try (Locker locker = Locker.open(uri, RedisTestStore.LONG_LEASE);
                Hold hold = locker.lock(NAME.value()).acquire(within(Await.SOON));
                RedisConsole console = RedisConsole.of(primary.port())) {
            assertThat(hold.isValid()).isTrue();
            assertThat(console.keys("{locker}:l:*")).hasSize(1);
        }
    }

    @Test
    @DetectsKnownFault({"A4", "U13"})
    void aFailoverIsFollowed(TestInfo test) throws Exception {
        try (RedisLoad load = new RedisLoad(uri)) {
            load.awaitGrants(SOME_GRANTS);
            load.loseData(primary::kill);
            Await.until("the replica is promoted", this::isPromoted);
            Duration recovery = load.awaitEverybody(RedisLoad.RECOVERY, System.nanoTime());
            load.awaitGrants(SOME_GRANTS);
            RedisLoad.Report report = load.end();
            report.print(test, recovery);
        }
    }

    /**
     * The old primary keeps its role for ten seconds, and a session that is not renewed on the new one expires sooner.
     */
    @Test
    void aPlannedFailoverGivesNoSecondHolder() throws Exception {
        try (Locker first = Locker.open(uri);
                Hold hold = first.lock(NAME.value()).acquire(within(Await.SOON));
                RedisConsole old = RedisConsole.of(primary.port());
                RedisConsole console = RedisConsole.of(sentinel.port())) {
            assertThat(old.ask("WAIT", "1", "10000").isNumber(1)).isTrue();
            console.ask("SENTINEL", "FAILOVER", "mymaster");
            Await.until(
                    "the Sentinel names the replica",
                    () -> console.ask("SENTINEL", "GET-MASTER-ADDR-BY-NAME", "mymaster")
                            .at(1)
                            .text()
                            .equals(Integer.toString(replica.port())));

            try (Locker second = Locker.open(uri)) {
                Duration lease = LockerOptions.defaults().lease();
                Throwable refusal =
                        catchThrowable(() -> second.lock(NAME.value()).acquire(within(lease.plusSeconds(2))));
                if (refusal == null || !hold.isValid()) {
                    throw new Await.OutOfTime(
                            "The holder did not reach the new primary in time. lease=" + lease, refusal);
                }
                assertThat(refusal).isInstanceOf(LockTimeoutException.class);
            }
        }
    }

    @Test
    void aSessionIsRenewedOnTheNewPrimaryWithoutAHeartbeat() {
        try (StoreBackend store = RedisTestStore.open(uri);
                RedisConsole old = RedisConsole.of(primary.port());
                RedisConsole console = RedisConsole.of(sentinel.port())) {
            store.sessions().open(new NewSession("one", Duration.ofHours(2), "holder"), new WakeRecorder());
            assertThat(old.ask("EXPIRE", "{locker}:s:one", "600").isNumber(1)).isTrue();
            assertThat(old.ask("WAIT", "1", "10000").isNumber(1)).isTrue();
            // The Sentinel cannot demote the old primary, so the client must leave it without being disconnected.
            RedisReply denied = old.ask("ACL", "SETUSER", "default", "-slaveof", "-replicaof", "-client|kill");
            assertThat(denied.text()).isEqualTo("OK");

            console.ask("SENTINEL", "FAILOVER", "mymaster");

            Await.until("the replica is promoted", this::isPromoted);
            try (RedisConsole promoted = RedisConsole.of(replica.port())) {
                Await.until(
                        "the renewal",
                        () -> promoted.ask("TTL", "{locker}:s:one").number() > 600);
            }
        }
    }

    /** Connects again each time, because a Sentinel closes the connections of a server that it promotes. */
    private boolean isPromoted() {
        try (RedisConsole console = RedisConsole.of(replica.port())) {
            return console.fact("replication", "role").equals("master");
        } catch (BackendUnavailableException e) {
            return false;
        }
    }

    @Test
    void aPrimaryThatNoSentinelMonitorsIsReported() {
        assertThatThrownBy(() -> Locker.open(uri.replace("mymaster", "other")))
                .isInstanceOf(BackendUnavailableException.class)
                .hasMessageContaining("does not monitor a primary with this name")
                .hasMessageContaining("primary=other");
    }

    @Test
    void aSentinelThatIsDownIsSkipped() {
        String first =
                "redis-sentinel://127.0.0.1:" + TestServers.freePort() + ",127.0.0.1:" + sentinel.port() + "#mymaster";
        RedisTestStore.open(first).close();
    }

    @AfterEach
    void endServers() {
        sentinel.close();
        replica.close();
        primary.close();
    }
}

package io.locker.server.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.api.AcquireOptions;
import io.locker.api.DistributedLock;
import io.locker.api.Hold;
import io.locker.api.LockInfo;
import io.locker.remote.ClusterAdminClient;
import io.locker.server.LockerServer;
import io.locker.server.NodeAddress;
import io.locker.server.ServerConfig;
import io.locker.server.TestNodes;
import io.locker.server.engine.ServerLimits;
import io.locker.server.process.FencedRegisterServer;
import io.locker.server.process.ScriptProcess;
import io.locker.server.remote.MisroutedCluster;
import io.locker.server.remote.TestCluster;
import io.locker.testkit.Await;
import io.locker.testkit.TestProcess;
import io.locker.testkit.check.MutualExclusion;
import io.locker.testkit.check.ResourceAccess;
import io.locker.testsupport.server.FaultProxy;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests the Node.js client in the examples, which uses the published schema and the standard gRPC library. */
@Timeout(400)
@Tag("ci")
class NodeJsClientTest {
    private static final Path EXAMPLES = Path.of("..", "examples", "node");
    /** The lease for tests in which it does not matter. */
    private static final Duration LEASE = Duration.ofSeconds(30);

    /**
     * Heartbeats are sent every quarter of this lease, and the other three quarters outlast a pause of a busy machine.
     */
    private static final Duration WATCHED = Duration.ofSeconds(8);

    /** Long enough for a session without heartbeats to expire. */
    private static final Duration PAST_THE_LEASE = WATCHED.plusSeconds(2);

    private static final int ROUNDS = 20;

    private static String node = "";

    @TempDir
    static Path scripts;

    @TempDir
    Path root;

    private TestCluster cluster;
    private FaultProxy proxy;
    private Locker locker;

    @BeforeAll
    static void install() throws IOException {
        node = ScriptProcess.node();
        NodeJsPackages.install(scripts);
        Files.copy(EXAMPLES.resolve("locker.mjs"), scripts.resolve("locker.mjs"));
    }

    @BeforeEach
    void begin() {
        cluster = TestCluster.start(root.resolve("nodes"), 1);
        proxy = new FaultProxy(cluster.port(0));
        locker = Locker.open(
                cluster.uri(),
                LockerOptions.defaults()
                        .withLease(LEASE)
                        .withRequestTimeout(Await.SOON)
                        .withHolder("java"));
    }

    @AfterEach
    void end() {
        if (locker != null) {
            locker.close();
            proxy.close();
            cluster.close();
        }
    }

    private ScriptProcess keeper(int port, String lock, Duration lease, Duration wait) {
        return keeper("127.0.0.1:" + port, lock, lease, wait);
    }

    private ScriptProcess keeper(String nodes, String lock, Duration lease, Duration wait) {
        return new ScriptProcess(
                scripts,
                node,
                NodeJsClientTest.class,
                "keeper.mjs",
                List.of(nodes, lock, Long.toString(lease.toMillis()), Long.toString(wait.toMillis())));
    }

    private ScriptProcess keeper(int port, String lock) {
        return keeper(port, lock, LEASE, Duration.ofMinutes(1));
    }

    private static long token(ScriptProcess keeper) {
        keeper.awaitText("held ");
        return Long.parseLong(keeper.output()
                .lines()
                .filter(line -> line.startsWith("held "))
                .findFirst()
                .orElseThrow()
                .substring("held ".length()));
    }

    /** A program waits only a second for the end of its session. Its lease of 15 s outlasts this wait. */
    private void awaitLeftovers(String... expected) {
        List<String> left = List.of(expected);
        Await.until(
                Duration.ofSeconds(5),
                "the table has only " + left,
                () -> cluster.leftovers().equals(left));
    }

    private static void givesBack(ScriptProcess keeper) {
        keeper.say("give it back");
        keeper.awaitSuccess(Duration.ofSeconds(20));
        assertThat(keeper.output()).contains("valid true\n").endsWith("became released\n");
    }

    @Test
    void anOlderSchemaIsNamedAsTheFileToReplace() throws IOException {
        String schema = Files.readString(scripts.resolve("locker.proto"));
        Path older = Files.writeString(root.resolve("older.proto"), schema.replaceFirst("rpc Identify.*", ""));
        String program = "import { LockerClient } from './locker.mjs'; new LockerClient([], process.argv[1]);";

        TestProcess.Result result = TestProcess.command(node, "--input-type=module", "-e", program, older.toString())
                .directory(scripts)
                .run();

        assertThat(result.output()).contains("Error: The file locker.proto is older than locker.mjs; replace it");
    }

    @Test
    void theClientIsNotLedToAnotherCluster() {
        try (MisroutedCluster own = new MisroutedCluster(root.resolve("own"), cluster.address(0))) {
            long grants = cluster.table().grants();
            String follower = own.follower().grpc();
            Map.of(
                            follower,
                            "Error: The name of a node leads to another cluster",
                            cluster.address(0).grpc() + "," + follower,
                            "Error: The nodes belong to different clusters",
                            follower + "," + own.leader().grpc(),
                            "held ")
                    .forEach((nodes, outcome) -> {
                        try (ScriptProcess keeper = keeper(nodes, "a", LEASE, Duration.ZERO)) {
                            keeper.awaitText(outcome);
                        }
                    });
            assertThat(cluster.table().grants()).isEqualTo(grants);
        }
    }

    @Test
    void aHoldFollowsARestore() throws IOException {
        try (ScriptProcess keeper = keeper(proxy.port(), "a");
                ClusterAdminClient admin = ClusterAdminClient.open(cluster.uri(), Await.SOON)) {
            keeper.awaitText("held ");
            admin.backup(root.resolve("backup"));
            NodeAddress self = TestCluster.freeAddress();
            ServerConfig config = new ServerConfig(
                    root.resolve("restored"),
                    self,
                    self.host(),
                    new ServerConfig.Cluster(List.of(self), true, Duration.ofSeconds(1), "second"),
                    ServerLimits.defaults());
            LockerServer.restore(root.resolve("backup"), config);
            try (LockerServer restored = TestNodes.start(config)) {
                proxy.leadTo(self.grpcPort());
                proxy.cut();

                keeper.say("");
                keeper.awaitText("became released");
                assertThat(restored.status().table().locks()).isZero();
            }
        }
    }

    @Test
    void nodeAndJavaTakeTurns() throws Exception {
        try (FencedRegisterServer resource = new FencedRegisterServer();
                ScriptProcess one = turns(resource, "node-1");
                ScriptProcess two = turns(resource, "node-2")) {
            for (int i = 0; i < ROUNDS; i++) {
                try (Hold hold = locker.lock("turns").acquire(AcquireOptions.within(Duration.ofSeconds(30)))) {
                    resource.register().access(hold.token(), "java", ResourceAccess.Kind.ENTER);
                    Await.letPass(Duration.ofMillis(5));
                    resource.register().access(hold.token(), "java", ResourceAccess.Kind.LEAVE);
                }
            }
            one.awaitSuccess(Duration.ofSeconds(60));
            two.awaitSuccess(Duration.ofSeconds(60));
            List<ResourceAccess> accesses = resource.register().accesses();
            assertThat(accesses).hasSize(3 * 2 * ROUNDS);
            assertThat(MutualExclusion.withoutOverlap(accesses)).isEmpty();
            assertThat(MutualExclusion.atResource(accesses)).isEmpty();
        }
        awaitLeftovers("sessions 1");
    }

    private ScriptProcess turns(FencedRegisterServer resource, String who) {
        return new ScriptProcess(
                scripts,
                node,
                NodeJsClientTest.class,
                "turns.mjs",
                List.of("127.0.0.1:" + cluster.port(0), "turns", Integer.toString(ROUNDS), resource.url(), who));
    }

    @Test
    void theExampleInTheDocumentsRuns() throws Exception {
        Files.copy(EXAMPLES.resolve("job.mjs"), scripts.resolve("job.mjs"));
        String output = TestProcess.command(node, "job.mjs", "127.0.0.1:" + cluster.port(0))
                .directory(scripts)
                .run()
                .requireSuccess();

        assertThat(output).matches("first with token (\\d+)\nsecond with token \\1\nthird with token \\1\n");
        awaitLeftovers();
    }

    private static boolean isHeld(LockInfo lock, long token) {
        return lock.holders().stream().anyMatch(holder -> holder.token().value() == token);
    }

    @Test
    void aBrokenHoldIsReported() throws Exception {
        try (ScriptProcess keeper = keeper(cluster.port(0), "broken")) {
            long token = token(keeper);
            locker.lock("broken").breakHolds("for a test");
            keeper.awaitText("over valid=false The hold was broken. by=java reason=for a test");
            try (Hold next = locker.lock("broken").acquire()) {
                assertThat(next.token().value()).isGreaterThan(token);
            }
            keeper.say("give it back");
            keeper.awaitText("valid false\nbecame broken");
        }
    }

    private void cutAndAwaitReconnection() {
        int connections = proxy.connections();
        proxy.cut();
        long bytes = proxy.bytes();
        Await.until(
                "the client speaks on a new connection",
                () -> proxy.connections() > connections && proxy.bytes() > bytes);
    }

    @Test
    void aSessionIsKeptByHeartbeatsAndResumedWhenTheConnectionWasCut() {
        DistributedLock kept = locker.lock("kept");
        DistributedLock resumed = locker.lock("resumed");
        try (ScriptProcess undisturbed = keeper(cluster.port(0), "kept", WATCHED, Duration.ofMinutes(1))) {
            long keptToken = token(undisturbed);
            try (ScriptProcess cut = keeper(proxy.port(), "resumed", WATCHED, Duration.ofMinutes(1))) {
                long resumedToken = token(cut);
                for (int i = 0; i < 3; i++) {
                    cutAndAwaitReconnection();
                }
                // A lost token never returns, so one check at the end proves that the lock was held throughout.
                Await.letPass(PAST_THE_LEASE);
                assertThat(isHeld(kept.inspect(), keptToken)).isTrue();
                assertThat(isHeld(resumed.inspect(), resumedToken)).isTrue();
                givesBack(cut);
            }
            givesBack(undisturbed);
        }
        assertThat(kept.inspect().isFree()).isTrue();
        assertThat(resumed.inspect().isFree()).isTrue();
    }

    @Test
    @Tag("slow")
    void aHoldOutlastsAFrozenNodeThatHasTwoNames() {
        String nodes = "127.0.0.1:%d,localhost:%d,127.0.0.1:%d".formatted(proxy.port(), proxy.port(), cluster.port(0));
        Duration lease = Duration.ofSeconds(15);
        try (ScriptProcess keeper = keeper(nodes, "a", lease, Duration.ZERO)) {
            keeper.awaitText("held ");
            proxy.freeze();
            Await.letPass(lease.plusSeconds(1));
            givesBack(keeper);
        }
    }

    @Test
    void anOpeningThatNoNodeAnswersFails() {
        proxy.freeze();
        String program = """
                import { LockerClient } from "./locker.mjs";
                await new LockerClient([process.argv[1]], "locker.proto", { openMillis: 300 }).open();
                """;
        var result = TestProcess.command(node, "--input-type=module", "-e", program, "127.0.0.1:" + proxy.port())
                .directory(scripts)
                .run(Await.SOON);

        assertThat(result.output()).contains("No node has opened the session in time.");
    }

    @Test
    void aPlaceInTheQueueOutlivesTheConnection() throws Exception {
        try (Hold first = locker.lock("place").acquire();
                ScriptProcess keeper = keeper(proxy.port(), "place")) {
            Await.until(
                    "it waits", () -> !locker.lock("place").inspect().waiters().isEmpty());
            proxy.cut();
            first.release();
            assertThat(token(keeper)).isGreaterThan(first.token().value());
            givesBack(keeper);
        }
    }

    @Test
    void aWaitEndsAtItsTimeout() throws Exception {
        try (Hold held = locker.lock("busy").acquire();
                ScriptProcess waiter = keeper(cluster.port(0), "busy", LEASE, Duration.ofMillis(300));
                ScriptProcess hurried = keeper(cluster.port(0), "busy", LEASE, Duration.ZERO)) {
            waiter.awaitText("not had");
            hurried.awaitText("not had");
            assertThat(held.isValid()).isTrue();
            Await.until(
                    "nobody waits",
                    () -> locker.lock("busy").inspect().waiters().isEmpty());
        }
    }

    @Test
    void aFrozenProgramLosesItsHoldByItsOwnClock() throws Exception {
        try (ScriptProcess keeper = keeper(cluster.port(0), "frozen", Duration.ofSeconds(6), Duration.ofMinutes(1))) {
            long token = token(keeper);
            keeper.signal("STOP");
            try (Hold next = locker.lock("frozen").acquire()) {
                keeper.signal("CONT");
                keeper.awaitText("over valid=false");
                assertThat(next.token().value()).isGreaterThan(token);
            }
        }
    }

    @Test
    void theClientFollowsARedirectToAnotherNode() throws IOException {
        try (TestCluster three = TestCluster.start(root.resolve("three"), 3)) {
            int other = (three.leader() + 1) % 3;
            try (ScriptProcess keeper = keeper(three.port(other), "found")) {
                token(keeper);
                givesBack(keeper);
            }
        }
    }
}

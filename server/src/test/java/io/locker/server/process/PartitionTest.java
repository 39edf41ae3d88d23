package io.locker.server.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.server.NodeAddress;
import io.locker.server.OneAtATime;
import io.locker.testkit.Await;
import io.locker.testkit.ChildJvm;
import io.locker.testkit.TestProcess;
import io.locker.testsupport.server.TestServer;
import io.locker.testsupport.server.VirtualNetwork;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests three nodes whose network links are cut while clients contend for a lock. */
@OneAtATime
@Timeout(400)
@Tag("ci")
@Tag("scales")
final class PartitionTest {
    private static final int NODES = 3;
    private static final Duration HEALED = Duration.ofSeconds(5);
    private static final Duration OUTAGE = Duration.ofSeconds(8);

    private final List<TestServer> servers = new ArrayList<>();
    private VirtualNetwork network;
    private TestProcess clients;

    @BeforeEach
    void begin() throws IOException {
        network = VirtualNetwork.of(NODES);
        List<NodeAddress> nodes = IntStream.range(0, NODES)
                .mapToObj(i -> NodeAddress.parse(VirtualNetwork.address(i)))
                .toList();
        servers.addAll(ProcessCluster.startAll(IntStream.range(0, NODES)
                .mapToObj(i -> ProcessCluster.member(nodes.get(i), nodes)
                        .with("--insecure")
                        .behind(network.on(i)))
                .toList()));
        String uri = nodes.stream().map(NodeAddress::grpc).collect(Collectors.joining(",", "locker://", ""));
        List<String> command = new ArrayList<>(network.onSwitch());
        command.addAll(ChildJvm.command(
                "-Xmx128m",
                "-cp",
                System.getProperty("java.class.path"),
                ContendingClientsProgram.class.getName(),
                uri));
        Await.until(Duration.ofMinutes(2), "the nodes listen", () -> reach(uri));
        clients = TestProcess.command(command).pipeOutput().inheritErrors().start();
    }

    /** A client cannot be opened while no node is listening. */
    private boolean reach(String uri) {
        return Stream.of(uri.substring("locker://".length()).split(",", -1)).allMatch(node -> {
            String[] parts = node.split(":", -1);
            List<String> probe = new ArrayList<>(network.onSwitch());
            probe.addAll(List.of("bash", "-c", "exec 3<>/dev/tcp/" + parts[0] + "/" + parts[1]));
            return TestProcess.command(probe).run().exitCode() == 0;
        });
    }

    @AfterEach
    void end() {
        if (clients != null) {
            clients.close();
        }
        servers.forEach(TestServer::close);
        if (network != null) {
            network.close();
        }
    }

    private String ask(String command) {
        try {
            clients.type(command + "\n");
            String answer = clients.reader().readLine();
            if (answer == null) {
                throw new AssertionError("The clients have ended; the log of the test says why. question=" + command);
            }
            return answer;
        } catch (IOException e) {
            throw new AssertionError("The clients do not answer. alive=" + clients.isAlive(), e);
        }
    }

    private int count() {
        return Integer.parseInt(ask("count"));
    }

    private Duration awaitMore(int turns) {
        long began = System.nanoTime();
        int target = count() + turns;
        Await.until("the lock goes round", () -> count() >= target);
        return Duration.ofNanos(System.nanoTime() - began);
    }

    /** Checks a time only in the full tier, because CI builds other modules on the same processors. */
    private static void inTime(String what, Duration took, Duration atMost) {
        if (Boolean.getBoolean("test.full") && took.compareTo(atMost) >= 0) {
            throw new Await.OutOfTime("It took too long. what=" + what + " took=" + took + " atMost=" + atMost, null);
        }
    }

    private int leader() {
        Await.until("a node serves", () -> !ask("leader").isEmpty());
        String leader = ask("leader");
        return IntStream.range(0, NODES)
                .filter(i -> leader.startsWith(VirtualNetwork.address(i) + ":"))
                .findFirst()
                .orElseThrow();
    }

    private void allIsGood() {
        assertThat(ask("stop")).startsWith("good");
    }

    @Test
    void theClusterKeepsServingWhileTheLeaderIsCutOff() {
        awaitMore(50);
        int leader = leader();
        network.pull(leader);
        Duration took = awaitMore(5);
        awaitMore(50);
        network.plug(leader);
        awaitMore(100);
        allIsGood();
        inTime("until others serve", took, OUTAGE);
    }

    @Test
    @Tag("slow")
    void theClusterRecoversAfterAllNodesWereIsolated() {
        awaitMore(50);
        IntStream.range(0, NODES).forEach(network::pull);
        Await.letPass(OUTAGE);
        IntStream.range(0, NODES).forEach(network::plug);
        Duration took = awaitMore(5);
        awaitMore(50);
        allIsGood();
        inTime("until they serve again", took, HEALED);
    }

    /** The two have no connection to the third, and each attempt to make one waits in vain. */
    @Test
    @Tag("slow")
    void twoNodesThatRestartElectWithoutTheSilentThird() {
        for (int silent = 0; silent < NODES; silent++) {
            awaitMore(50);
            List<TestServer> others = List.of(servers.get((silent + 1) % NODES), servers.get((silent + 2) % NODES));
            others.forEach(TestServer::kill);
            network.mute(silent);
            others.forEach(TestServer::restart);
            awaitMore(5);
            network.unmute(silent);
        }
        allIsGood();
    }

    @Test
    @Tag("slow")
    void theClusterReplacesALeaderThatCanReceiveButNotSend() {
        awaitMore(50);
        int leader = leader();
        network.mute(leader);
        Duration took = awaitMore(5);
        network.unmute(leader);
        awaitMore(100);
        allIsGood();
        inTime("until others serve", took, OUTAGE);
    }
}

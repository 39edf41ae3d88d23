package io.locker.server.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.api.Hold;
import io.locker.api.Release;
import io.locker.remote.ClusterAdminClient;
import io.locker.server.NodeAddress;
import io.locker.server.OneAtATime;
import io.locker.server.remote.ContendingClients;
import io.locker.testkit.Await;
import io.locker.testkit.DetectsKnownFault;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.api.Timeout;

/**
 * Tests graceful restarts and membership changes of node processes under load: no hold is lost, and no client waits
 * long.
 */
@OneAtATime
@Timeout(400)
@Tag("ci")
final class RollingRestartTest {
    /** Short enough for heartbeats while nodes come and go; two thirds of it outlast an election on a busy machine. */
    private static final Duration LEASE = Duration.ofSeconds(20);

    private final ProcessCluster nodes = ProcessCluster.start(3);

    @AfterEach
    void end() {
        nodes.close();
    }

    private ContendingClients load() {
        return ContendingClients.start(4, nodes::open);
    }

    @Test
    @DetectsKnownFault("A13")
    void aHoldSurvivesARollingRestart(TestReporter reporter) throws Exception {
        List<Duration> took = new ArrayList<>();
        try (ContendingClients turns = load();
                Locker locker =
                        Locker.open(nodes.uri(), LockerOptions.defaults().withLease(LEASE))) {
            Hold hold = locker.lock("held through all of it").acquire();
            for (int node = 0; node < 3; node++) {
                turns.awaitMore(100);
                nodes.node(node).terminate();
                took.add(turns.awaitMore(5));
                nodes.node(node).restart();
                Await.until("a node serves", () -> nodes.serving().isPresent());
            }
            Await.staysValid(Duration.ZERO, hold);
            assertThat(hold.release()).isEqualTo(Release.RELEASED);
            turns.stopAndCheck();
            reporter.publishEntry("node stopped to the fifth hold after it", took + " " + turns);
        }
        ContendingClients.healedInTime(took);
    }

    @Test
    @Tag("slow")
    void aNodeIsAddedAndAnotherRemovedUnderLoad() throws Exception {
        NodeAddress fourth = ProcessCluster.neighbour(nodes.address(0), 3);
        List<NodeAddress> all =
                Stream.concat(nodes.addresses().stream(), Stream.of(fourth)).toList();
        try (ContendingClients turns = load();
                ClusterAdminClient cluster = nodes.client()) {
            turns.awaitMore(50);
            nodes.add(ProcessCluster.member(fourth, all).with("--join"));
            cluster.add(fourth.peer());
            turns.awaitMore(50);
            int leaves = nodes.leader();
            cluster.remove(nodes.address(leaves).peer());
            nodes.node(leaves).kill();
            turns.awaitMore(50);
            cluster.transfer(fourth.peer());
            Await.until(
                    "the new node leads",
                    () -> nodes.serving().filter(node -> node == 3).isPresent());
            turns.awaitMore(50);
            turns.stopAndCheck();
        }
    }
}

package io.locker.server.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.api.BackendUnavailableException;
import io.locker.api.Hold;
import io.locker.api.Release;
import io.locker.remote.ClusterAdminClient;
import io.locker.server.LockerServer;
import io.locker.server.NodeAddress;
import io.locker.server.OneAtATime;
import io.locker.server.ServerConfig;
import io.locker.server.engine.ServerLimits;
import io.locker.server.remote.TestCluster;
import io.locker.testkit.Await;
import io.locker.testkit.TestProcess;
import io.locker.testsupport.server.LockerNodeLaunchConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Upgrades a cluster of the last release, while clients of both versions hold locks. */
@OneAtATime
@Timeout(1_200)
@Tag("slow")
final class RollingUpgradeTest {
    private final ReleasedBuild release = ReleasedBuild.last();
    private final List<NodeAddress> names =
            List.of(TestCluster.freeAddress(), TestCluster.freeAddress(), TestCluster.freeAddress());

    @TempDir
    Path root;

    RollingUpgradeTest() throws IOException {}

    private LockerNodeLaunchConfig upgraded(int node) {
        return ProcessCluster.member(names.get(node), names).with("--data=" + root.resolve("node-" + node));
    }

    private ProcessCluster startReleased() {
        return ProcessCluster.start(IntStream.range(0, 3)
                .mapToObj(node -> release.node(upgraded(node)))
                .toList());
    }

    @Test
    void aFoundedClusterKeepsItsIdAndItsHolds() throws Exception {
        try (ProcessCluster nodes = startReleased()) {
            awaitHealthy(nodes);
            // A member that has replaced its disk is no founder, and has to learn the id.
            nodes.node(0).kill();
            Files.move(root.resolve("node-0"), root.resolve("lost"));
            nodes.node(0).restart();

            assertThat(upgradeUnderHolds(nodes)).matches("[0-9a-f]{16}");
        }
    }

    @Test
    void aClusterWithoutFoundersKeepsItsIdAndItsHolds() throws Exception {
        try (TestCluster first = TestCluster.start(root.resolve("first"), 1);
                ClusterAdminClient admin = ClusterAdminClient.open(first.uri(), Await.SOON)) {
            admin.backup(root.resolve("backup"));
        }
        ServerConfig.Cluster second = new ServerConfig.Cluster(names, true, Duration.ofSeconds(1), "second");
        for (NodeAddress self : names) {
            Path data = root.resolve("node-" + names.indexOf(self));
            LockerServer.restore(
                    root.resolve("backup"), new ServerConfig(data, self, self.host(), second, ServerLimits.defaults()));
        }
        try (ProcessCluster nodes = startReleased()) {
            assertThat(upgradeUnderHolds(nodes)).startsWith("restored-");
        }
    }

    /** Upgrades each node and lets it lead, then rolls one back and lets it lead. Returns the cluster's id. */
    private String upgradeUnderHolds(ProcessCluster nodes) throws InterruptedException {
        awaitHealthy(nodes);
        Await.until(
                "all nodes have one id",
                () -> ids(nodes).size() == 1 && !ids(nodes).contains(""));
        String id = ids(nodes).get(0);
        try (Locker locker = Locker.open(nodes.uri(), LockerOptions.defaults().withLease(Duration.ofMinutes(5)));
                TestProcess old = release.command(
                        "run",
                        "--at",
                        nodes.uri(),
                        "--ttl",
                        "5m",
                        "old",
                        "--",
                        "sh",
                        "-c",
                        "echo holding; read line")) {
            Hold hold = locker.lock("new").acquire();
            old.awaitOut("holding");
            for (int node = 0; node < 3; node++) {
                nodes.replace(node, upgraded(node));
                assertHeldWithLeader(nodes, node);
            }
            assertThat(ids(nodes)).containsExactly(id);

            nodes.replace(1, release.node(upgraded(1)));
            assertHeldWithLeader(nodes, 1);
            locker.lock("after the rollback").acquire().close();
            nodes.replace(1, upgraded(1));
            awaitHealthy(nodes);

            assertThat(ids(nodes)).containsExactly(id);
            assertThat(hold.release()).isEqualTo(Release.RELEASED);
            old.type("\n");
            assertThat(old.exitCode()).as(old::out).isZero();
            return id;
        }
    }

    private void assertHeldWithLeader(ProcessCluster nodes, int leader) {
        awaitHealthy(nodes);
        Await.until(Await.EVENTUALLY, "the node leads", () -> {
            try (ClusterAdminClient admin = nodes.client()) {
                admin.transfer(names.get(leader).peer());
                return true;
            } catch (BackendUnavailableException notElected) {
                return false;
            }
        });
        for (NodeAddress entrance : names) {
            try (Locker other = Locker.open("locker://" + entrance.grpc())) {
                assertThat(other.lock("old").tryAcquire()).isEmpty();
                assertThat(other.lock("new").tryAcquire()).isEmpty();
            }
        }
    }

    private static void awaitHealthy(ProcessCluster nodes) {
        try (ClusterAdminClient admin = nodes.client()) {
            Await.until(
                    Await.EVENTUALLY,
                    "all members are healthy",
                    () -> admin.health().isHealthy());
        }
    }

    private static List<String> ids(ProcessCluster nodes) {
        try (ClusterAdminClient admin = nodes.client()) {
            return admin.status().stream()
                    .map(node ->
                            node.view().map(view -> view.lead().clusterId()).orElse(""))
                    .distinct()
                    .toList();
        }
    }

    @Test
    void anUpgradedNodeRefusesAnotherClusterOfTheRelease() {
        try (ProcessCluster production = startReleased()) {
            awaitHealthy(production);
        }
        List<LockerNodeLaunchConfig> others = names.stream()
                .map(self -> release.node(ProcessCluster.member(self, names)))
                .toList();
        try (ProcessCluster staging = ProcessCluster.start(others)) {
            awaitHealthy(staging);
            staging.replace(0, upgraded(0));
            NamesakeTest.awaitRefusal(staging.node(0));
        }
    }
}

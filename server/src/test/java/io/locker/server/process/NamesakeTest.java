package io.locker.server.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.Locker;
import io.locker.api.Hold;
import io.locker.remote.ClusterAdminClient;
import io.locker.server.LockerServer;
import io.locker.server.NodeAddress;
import io.locker.server.OneAtATime;
import io.locker.server.TestNodes;
import io.locker.server.remote.TestCluster;
import io.locker.testkit.Await;
import io.locker.testsupport.server.LockerNodeLaunchConfig;
import io.locker.testsupport.server.TestServer;
import io.locker.testsupport.server.TestServers;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A node runs at the address of its namesake in another cluster, whose leader calls it. */
@OneAtATime
@Timeout(400)
@Tag("ci")
final class NamesakeTest {
    @Test
    void aNodeRefusesAndLogsTheEntriesOfAnotherCluster(@TempDir Path root) throws Exception {
        List<NodeAddress> names =
                List.of(TestCluster.freeAddress(), TestCluster.freeAddress(), TestCluster.freeAddress());
        start(root.resolve("production"), names).forEach(LockerServer::close);
        List<LockerServer> staging = start(root.resolve("staging"), names);
        staging.remove(0).close();
        LockerNodeLaunchConfig moved =
                ProcessCluster.member(names.get(0), names).with("--data=" + root.resolve("production/0"));
        try (Locker locker = Locker.open(
                        "locker://" + names.get(1).grpc() + "," + names.get(2).grpc());
                Hold hold = locker.lock("of staging").acquire();
                TestServer node = TestServers.own(moved)) {
            awaitRefusal(node);
            assertThat(hold.isValid()).isTrue();
        } finally {
            staging.forEach(LockerServer::close);
        }
    }

    /**
     * Waits until a node without its own peers has logged a call of another cluster, and checks that it follows none.
     */
    static void awaitRefusal(TestServer node) {
        String refusal = "refused a call that belongs to another cluster";
        try (ClusterAdminClient admin = ClusterAdminClient.open(node.url(), Await.SOON)) {
            Supplier<String> leader =
                    () -> admin.status().get(0).view().orElseThrow().lead().leader();
            Await.until(
                    Await.EVENTUALLY,
                    "the node is called",
                    () -> log(node).contains(refusal) || !leader.get().isEmpty());
            assertThat(leader.get()).as("the leader that the node follows").isEmpty();
        }
    }

    private static List<LockerServer> start(Path root, List<NodeAddress> names) {
        List<LockerServer> nodes = new ArrayList<>();
        for (NodeAddress self : names) {
            nodes.add(TestNodes.start(TestNodes.member(root.resolve(Integer.toString(nodes.size())), self, names)));
        }
        Await.until(
                Await.EVENTUALLY,
                "all nodes are ready",
                () -> nodes.stream().allMatch(node -> node.status().isReady()));
        return nodes;
    }

    private static String log(TestServer node) {
        try {
            return Files.readString(node.directory().resolve("server.log"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}

package io.locker.server.remote;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.api.BackendUnavailableException;
import io.locker.remote.ClusterAdminClient;
import io.locker.remote.ClusterAdminClient.Health;
import io.locker.remote.ClusterAdminClient.Node;
import io.locker.remote.ClusterAdminClient.Role;
import io.locker.server.SecurityConfig;
import io.locker.server.TestNodes;
import io.locker.testkit.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests cluster administration by an operator who knows the address of only one node. */
@Timeout(240)
@Tag("ci")
final class ClusterAdministrationTest {
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    @TempDir
    private Path root;

    private TestCluster start(int nodes) {
        return TestCluster.start(
                root,
                nodes,
                node -> new SecurityConfig(
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.of(root.resolve("audit-" + node)),
                        TestNodes.exposure(false)));
    }

    @Test
    void aDeadMemberFailsTheCheckAndDoesNotGetTheLeadership() {
        try (TestCluster cluster = start(3)) {
            int asked = (cluster.leader() + 1) % 3;
            int other = (asked + 1) % 3;
            try (ClusterAdminClient admin =
                    ClusterAdminClient.open("locker://" + cluster.address(asked).grpc(), PATIENCE)) {
                Await.until(PATIENCE, "all three are healthy", () -> {
                    Health health = admin.health();
                    return health.isHealthy() && health.nodes().size() == 3;
                });

                cluster.stop(other);
                String dead = cluster.address(other).peer();
                Await.until(PATIENCE, "a node serves", () -> admin.health().serves());
                assertThat(admin.health().isHealthy()).isFalse();
                assertThat(admin.health().nodes())
                        .filteredOn(node -> node.name().equals(dead))
                        .extracting(Node::role)
                        .containsExactly(Role.UNREACHABLE);
                assertThatThrownBy(() -> admin.transfer(dead)).isInstanceOf(BackendUnavailableException.class);

                cluster.stop(3 - asked - other);
                Await.until(
                        PATIENCE,
                        "the last node has no leader",
                        () -> admin.health().nodes().get(0).role() == Role.NO_LEADER);
            }
        }
    }

    @Test
    void theAuditLogHasTheOutcomeOfEachAction() throws IOException {
        try (TestCluster cluster = start(1);
                ClusterAdminClient admin = ClusterAdminClient.open(cluster.uri(), PATIENCE)) {
            String stranger = TestCluster.freeAddress().peer();
            assertThatThrownBy(() -> admin.transfer(stranger)).hasMessageStartingWith("The node is not a member.");
            assertThatThrownBy(() -> admin.transfer("")).hasMessageStartingWith("The cluster has no other member.");
            admin.backup(root.resolve("backup"));
            assertThatThrownBy(() -> admin.remove(stranger)).hasMessageStartingWith("The node was not removed.");
        }

        List<String> lines = Files.readAllLines(root.resolve("audit-0"));
        assertThat(lines)
                .hasSize(4)
                .anyMatch(line -> line.contains("\"detail\":\"backup\",\"outcome\":\"done\""))
                .filteredOn(line -> line.contains("\"outcome\":\"failed\",\"why\":"))
                .hasSize(3);
    }
}

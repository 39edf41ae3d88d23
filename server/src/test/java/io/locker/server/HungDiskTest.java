package io.locker.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.memory.VirtualTime;
import io.locker.remote.ClusterAdminClient;
import io.locker.remote.RemoteBackendProvider;
import io.locker.server.engine.Nodes;
import io.locker.server.http.HttpLimits;
import io.locker.server.remote.TestCluster;
import io.locker.spi.TimeSource;
import io.locker.testkit.Await;
import io.locker.testkit.Examination;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node tells its administrators about a write that does not end. */
@Tag("ci")
final class HungDiskTest {
    @Test
    void aNodeIsUnhealthyWhileAWriteHangs(@TempDir Path root) {
        NodeAddress self = TestCluster.freeAddress();
        ServerConfig config = TestNodes.member(root, self, List.of(self));
        String address = "locker://" + self.grpc();
        VirtualTime time = new VirtualTime();
        try (Nodes nodes = Nodes.started(root, 1);
                NodeSecurity security = new NodeSecurity(TestNodes.unprotected(), TimeSource.system(), () -> 0);
                ClusterAdminClient admin = ClusterAdminClient.open(address, Await.SOON)) {
            NodeMetrics metrics = new NodeMetrics(config, security, time);
            ClientEndpoints endpoints =
                    ClientEndpoints.open(config, nodes.get(0), security, HttpLimits.defaults(), metrics);
            try (endpoints) {
                Await.until("the node is healthy", () -> admin.health().isHealthy());

                metrics.fsyncStarted();
                time.advance(Duration.ofSeconds(6));

                assertThat(admin.health().isHealthy()).isFalse();
                assertThat(Examination.of(new RemoteBackendProvider(), address).findings())
                        .anyMatch(finding -> finding.matches(".*The disk hangs.* fsyncRunningMillis=6000 node=.*"));

                metrics.fsyncEnded();
                assertThat(admin.health().isHealthy()).isTrue();
            }
        }
    }
}

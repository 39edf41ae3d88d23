package io.locker.server.grpc;

import io.grpc.ManagedChannel;
import io.grpc.health.v1.HealthCheckRequest;
import io.grpc.health.v1.HealthCheckResponse.ServingStatus;
import io.grpc.health.v1.HealthGrpc;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.locker.server.OneAtATime;
import io.locker.server.remote.TestCluster;
import io.locker.testkit.Await;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@OneAtATime
@Timeout(180)
@Tag("ci")
final class HealthTest {
    private static void awaitHealth(int port, ServingStatus expected) {
        ManagedChannel channel =
                NettyChannelBuilder.forAddress("127.0.0.1", port).usePlaintext().build();
        try {
            HealthGrpc.HealthBlockingStub health =
                    HealthGrpc.newBlockingStub(channel).withWaitForReady();
            Await.until(
                    "the health is " + expected,
                    () -> health.check(HealthCheckRequest.getDefaultInstance()).getStatus() == expected);
        } finally {
            channel.shutdownNow();
        }
    }

    @Test
    void aStandaloneNodeIsHealthy(@TempDir Path root) {
        try (TestCluster cluster = TestCluster.start(root, 1)) {
            awaitHealth(cluster.port(0), ServingStatus.SERVING);
        }
    }

    @Test
    @Tag("slow")
    void aNodeIsHealthyOnlyWhileThereIsAMajority(@TempDir Path root) {
        try (TestCluster cluster = TestCluster.start(root, 2)) {
            int leader = cluster.leader();
            awaitHealth(cluster.port(0), ServingStatus.SERVING);
            awaitHealth(cluster.port(1), ServingStatus.SERVING);

            cluster.stop(1 - leader);
            awaitHealth(cluster.port(leader), ServingStatus.NOT_SERVING);

            cluster.start(1 - leader);
            awaitHealth(cluster.port(leader), ServingStatus.SERVING);
        }
    }
}

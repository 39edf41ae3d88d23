package io.locker.benchmarks.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.testkit.Await;
import io.locker.testsupport.server.TestServer;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Tag("slow")
@Timeout(400)
final class LockerDeploymentTest {
    /** Fails if the nodes reach each other without passing the proxies. */
    @Test
    void aPartitionDeposesTheLeaderUntilItRejoins() {
        try (LockerDeployment nodes = LockerDeployment.start()) {
            nodes.awaitHealthy();
            TestServer leader = nodes.leader();

            PeerNetwork network = nodes.network().orElseThrow();
            network.partition(nodes.servers(), List.of(leader));
            Await.until("another node leads", () -> !nodes.leader().equals(leader));
            assertThat(nodes.isHealthy()).isFalse();

            network.heal();
            nodes.awaitHealthy();
        }
    }
}

package io.locker.server.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.server.OneAtATime;
import io.locker.testkit.Await;
import io.locker.testsupport.server.TestServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests the log output of real nodes, including the messages of the Raft library. */
@Tag("slow")
@OneAtATime
@Timeout(300)
final class NodeLogTest {
    private static String log(TestServer node) {
        try {
            return Files.readString(node.directory().resolve("server.log"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void theLogReportsLeadersAndMemberFailuresWithoutNoise() {
        // A long timeout, so that a busy machine keeps its leader.
        try (ProcessCluster cluster = ProcessCluster.start(3, "--election-timeout-ms=5s")) {
            int leads = cluster.leader();
            int follows = (leads + 1) % 3;
            TestServer leader = cluster.node(leads);
            TestServer follower = cluster.node(follows);
            String name = cluster.address(follows).peer();
            String told = "Another node is the leader. leader="
                    + cluster.address(leads).peer();
            Await.until("the follower names the leader", () -> log(follower).contains(told));

            follower.kill();
            Await.until("it is missed", () -> log(leader).contains("A member is not responding. node=" + name));
            follower.restart();
            Await.until("it is back", () -> log(leader).contains("A member is responding again. node=" + name));

            assertThat(log(leader)).contains("This node is now the leader. term=");
            for (int node = 0; node < 3; node++) {
                assertThat(log(cluster.node(node))).doesNotContain("SEVERE", "\tat ", "Fail to");
            }
        }
    }
}

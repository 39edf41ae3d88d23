package io.locker.server.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.server.NodeAddress;
import io.locker.server.OneAtATime;
import io.locker.server.remote.TestCluster;
import io.locker.testkit.Await;
import io.locker.testsupport.server.TestServer;
import io.locker.testsupport.server.TestServers;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A node that starts with its warm-up, which the other tests turn off. */
@OneAtATime
@Tag("slow")
final class WarmStartTest {
    @Test
    void theWarmUpLeavesNothingInTheLogTheMetricsOrTheAudit() {
        NodeAddress self = TestCluster.freeAddress();
        NodeLaunchConfig node = new NodeLaunchConfig(self, List.of(self)).with("--warm-up=true", "--audit-file=audit");
        try (TestServer server = TestServers.own(node)) {
            URI output = server.directory().resolve("server.log").toUri();
            Await.until("the warm-up ends", () -> read(output).contains("The warm-up "));
            Await.until("the node is ready", () -> read(output).contains("ready " + self));

            assertThat(read(output)).containsPattern("The warm-up has finished. grants=[1-9]");
            assertThat(read(URI.create("http://" + self.http() + "/metrics")))
                    .contains("\nlocker_sessions 0\n", "\nlocker_locks 0\n", "\nlocker_lines 0\n")
                    .as("only the entries with which a term begins")
                    .containsPattern("\nlocker_raft_applied_index [12]\n");
            assertThat(server.directory().resolve("audit")).isEmptyFile();
        }
    }

    private static String read(URI source) {
        try (InputStream in = source.toURL().openStream()) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}

package io.locker.server.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.server.NodeAddress;
import io.locker.server.OneAtATime;
import io.locker.server.remote.TestCluster;
import io.locker.testsupport.server.TestServer;
import io.locker.testsupport.server.TestServers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests the output of a node at start-up. */
@OneAtATime
@Timeout(120)
@Tag("ci")
@Tag("each-java")
final class StartTest {
    @Test
    void aNodePrintsTheAbsolutePathOfItsDirectory() throws Exception {
        NodeAddress self = TestCluster.freeAddress();
        try (TestServer server =
                TestServers.own(ProcessCluster.member(self, List.of(self)).with("--data=\"locks\"   # fast disk"))) {
            Path data = server.directory().resolve("locks");

            assertThat(data.resolve("log")).isDirectory();
            assertThat(Files.readString(server.directory().resolve("server.log")))
                    .contains("The node is starting. node=" + self + " data=" + data + "\n");
        }
    }
}

package io.locker.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.server.log.LogException;
import io.locker.testkit.Await;
import io.locker.testsupport.server.TestServers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(180)
class LockerServerTest {
    @TempDir
    Path root;

    private static NodeAddress freeAddress() {
        return new NodeAddress("127.0.0.1", TestServers.freePort(), TestServers.freePort(), TestServers.freePort());
    }

    @Test
    void aStandaloneNodeServesWithDefaultSettings() throws Exception {
        try (LockerServer server = TestNodes.start(TestNodes.alone(root, freeAddress()))) {
            Await.get(server.ready());
            assertThat(server.status().serves()).isTrue();
        }
    }

    @Test
    @Tag("ci")
    @Tag("each-java")
    void refusesALogThatIsDamagedInTheMiddle() throws Exception {
        ServerConfig config = TestNodes.alone(root, freeAddress());
        try (LockerServer server = TestNodes.start(config)) {
            Await.get(server.ready());
        }
        try (LockerServer server = TestNodes.start(config)) {
            Await.get(server.ready());
        }
        damage(root.resolve("log"));
        assertThatThrownBy(() -> TestNodes.start(config)).isInstanceOf(LogException.class);
    }

    /** Flips bits near the beginning of each file that has entries. */
    private static void damage(Path log) throws IOException {
        try (Stream<Path> files = Files.list(log)) {
            for (Path file : files.filter(one -> one.toString().matches(".*\\.(log|sst)"))
                    .toList()) {
                byte[] bytes = Files.readAllBytes(file);
                for (int i = 20; i < Math.min(60, bytes.length); i++) {
                    bytes[i] ^= 0x55;
                }
                Files.write(file, bytes);
            }
        }
    }
}

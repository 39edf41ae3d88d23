package io.locker.server.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.server.raft.node.RaftSettings;
import io.locker.testkit.Await;
import io.locker.testsupport.server.TestServers;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests a single node's log. */
@Timeout(180)
final class RaftReplicatedLogTest {
    private static final Duration ELECTION = Duration.ofMillis(500);
    private static final Duration NO_ELECTION = Duration.ofMinutes(10);

    @Test
    void theNodeConnectsToItsPeersBeforeTheFirstElection(@TempDir Path root) throws Exception {
        try (ServerSocket other = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
            CompletableFuture<Socket> met = CompletableFuture.supplyAsync(() -> {
                try {
                    return other.accept();
                } catch (java.io.IOException e) {
                    throw new java.io.UncheckedIOException(e);
                }
            });
            String self = "127.0.0.1:" + TestServers.freePort();
            List<String> members = List.of(self, "127.0.0.1:" + other.getLocalPort());
            RaftSettings settings = TestLogs.settings(root, self, "127.0.0.1", members, NO_ELECTION);
            try (RaftReplicatedLog log = TestLogs.open(settings, new IdleStateMachine());
                    Socket socket = Await.get(met)) {
                assertThat(socket.isConnected()).isTrue();
                assertThat(log.status().leader()).isEmpty();
            }
        }
    }

    @Test
    void theLastStatusIsAvailableAfterClosing(@TempDir Path root) {
        String self = "127.0.0.1:" + TestServers.freePort();
        RaftReplicatedLog log = TestLogs.open(
                TestLogs.settings(root, self, "127.0.0.1", List.of(self), ELECTION), new IdleStateMachine());
        Await.until("something is applied", () -> log.status().applied() > 0);
        long applied = log.status().applied();
        log.close();

        assertThat(log.status().address()).isEqualTo(self);
        assertThat(log.status().applied()).isGreaterThanOrEqualTo(applied);
    }
}

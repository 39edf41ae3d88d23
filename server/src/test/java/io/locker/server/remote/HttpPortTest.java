package io.locker.server.remote;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.api.BackendUnavailableException;
import io.locker.api.Hold;
import io.locker.remote.ClusterAdminClient;
import io.locker.remote.ClusterAdminClient.View;
import io.locker.testkit.Await;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests gRPC clients that are given the HTTP ports. */
@Timeout(180)
@Tag("ci")
final class HttpPortTest {
    @TempDir
    private Path root;

    @Test
    void clientsGivenTheHttpPortsFindAndFollowTheLeader() throws InterruptedException {
        LockerOptions patient = LockerOptions.defaults().withLease(Duration.ofSeconds(30));
        try (TestCluster cluster = TestCluster.start(root, 3);
                Locker locker = Locker.open(cluster.httpUri(), patient);
                ClusterAdminClient nodes = ClusterAdminClient.open(cluster.httpUri(), Duration.ofSeconds(30))) {
            Hold hold = locker.lock("a").acquire();
            Await.until(
                    "all nodes answer",
                    () -> nodes.status().stream().allMatch(node -> node.view().isPresent()));
            Await.until(
                    "a node says that it serves",
                    () -> nodes.status().stream()
                            .anyMatch(node -> node.view().map(View::serves).orElse(false)));
            nodes.transfer("");
            assertThat(locker.lock("b").acquire().token()).isGreaterThan(hold.token());
            cluster.stop(cluster.leader());
            assertThat(locker.lock("c").acquire().token()).isGreaterThan(hold.token());
            assertThat(hold.isValid()).isTrue();
        }
    }

    /** The kernel accepts connections for a frozen node, as it does for this socket. */
    @Test
    void aBackUpDoesNotWaitForAFrozenNode() throws Exception {
        Path file = root.resolve("backup");
        try (TestCluster cluster = TestCluster.start(root, 1);
                ServerSocket frozen = new ServerSocket(0, 5, InetAddress.getLoopbackAddress());
                ClusterAdminClient nodes = ClusterAdminClient.open(
                        cluster.httpUri().replace("://", "://127.0.0.1:" + frozen.getLocalPort() + ","),
                        Duration.ofMinutes(30))) {
            cluster.leader();

            nodes.backup(file);
        }
        assertThat(file).isNotEmptyFile();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "0", "99999", "-1", "7420 7421", "here"})
    void anUnrelatedHttpServerIsNotMistakenForANode(String port) throws IOException {
        HttpServer other = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        other.createContext("/livez", exchange -> {
            exchange.getResponseHeaders().add("Locker-Grpc-Port", port);
            exchange.sendResponseHeaders(200, -1);
            exchange.close();
        });
        other.start();
        try {
            String at = "locker://127.0.0.1:" + other.getAddress().getPort();
            assertThatThrownBy(() -> Locker.open(at))
                    .isInstanceOf(BackendUnavailableException.class)
                    .hasMessageStartingWith("The Locker server cannot be reached.");
            try (ClusterAdminClient nodes = ClusterAdminClient.open(at, Duration.ofSeconds(5))) {
                assertThat(nodes.status().get(0).view()).isEqualTo(Optional.empty());
            }
        } finally {
            other.stop(0);
        }
    }
}

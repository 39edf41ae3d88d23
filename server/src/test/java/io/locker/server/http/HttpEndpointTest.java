package io.locker.server.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.testkit.Await;
import io.netty.util.concurrent.SingleThreadEventExecutor;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests how the endpoint stops. */
@Timeout(180)
final class HttpEndpointTest {
    @TempDir
    Path root;

    @Test
    void closesAConnectionThatItAcceptedAsItStopped() throws Exception {
        try (HttpCluster cluster = HttpCluster.alone(root)) {
            // This thread gets the first connection, which the other one accepts.
            var loop = (SingleThreadEventExecutor) cluster.network(0).iterator().next();
            CompletableFuture<Void> blocked = new CompletableFuture<>();
            loop.execute(() -> {
                blocked.complete(null);
                Await.until("the endpoint stops", loop::isShuttingDown);
            });
            Await.get(blocked);

            try (Socket client = new Socket(InetAddress.getLoopbackAddress(), cluster.port(0))) {
                client.setSoTimeout((int) Await.EVENTUALLY.toMillis());
                Await.until("the connection is accepted", () -> loop.pendingTasks() > 0);
                cluster.closeEndpoints();

                assertThat(client.getInputStream().read())
                        .as("the end of the stream")
                        .isEqualTo(-1);
            }
        }
    }
}

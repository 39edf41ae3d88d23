package io.locker.nis.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.api.BackendUnavailableException;
import io.locker.spi.BackendUri;
import io.locker.spi.TimeSource;
import io.locker.testkit.Await;
import io.locker.testkit.server.FaultProxy;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;

final class YpClientTest {

    private static final int MAX_CONNECTIONS = 8;

    @Test
    void lookUpsOpenAtMostEightConnectionsToASilentServer() throws IOException {
        ExecutorService callers = Executors.newCachedThreadPool();
        try (ServerSocket silent = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
                FaultProxy proxy = new FaultProxy(silent.getLocalPort());
                YpClient client = new YpClient(NisAddress.of(
                        BackendUri.parse("nis://127.0.0.1:" + proxy.port() + "/domain?ypservPort=" + proxy.port())))) {
            for (int i = 0; i < MAX_CONNECTIONS; i++) {
                Future<?> unused = callers.submit(() -> client.match("map", "key", deadline(Await.EVENTUALLY)));
            }
            Await.until("each caller has connected", () -> proxy.connections() == MAX_CONNECTIONS);

            assertThatThrownBy(() -> client.match("map", "key", deadline(Duration.ofMillis(200))))
                    .isInstanceOf(BackendUnavailableException.class)
                    .hasMessageContaining("All connections are waiting");
            assertThat(proxy.connections()).isEqualTo(MAX_CONNECTIONS);
        } finally {
            callers.shutdown();
        }
    }

    private static Deadline deadline(Duration timeout) {
        return Deadline.after(timeout, TimeSource.system());
    }
}

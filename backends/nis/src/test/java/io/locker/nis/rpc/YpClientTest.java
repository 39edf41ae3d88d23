package io.locker.nis.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.api.BackendUnavailableException;
import io.locker.internal.hosts.AddressRotation;
import io.locker.internal.hosts.HostAddress;
import io.locker.spi.BackendUri;
import io.locker.spi.HostPort;
import io.locker.spi.TimeSource;
import io.locker.testkit.Await;
import io.locker.testsupport.server.FaultProxy;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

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
                Future<?> _ = callers.submit(() -> client.match("map", "key", deadline(Await.EVENTUALLY)));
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

    @Test
    @EnabledOnOs(value = OS.LINUX, disabledReason = "The test needs several loopback addresses.")
    void aClientSkipsAnAddressThatRefusesConnections() throws IOException {
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            HostPort name = new HostPort("localhost", server.getLocalPort());
            HostAddress down = new HostAddress(name, new InetSocketAddress("127.0.0.2", 0).getAddress());
            HostAddress up = new HostAddress(name, server.getInetAddress());
            AddressRotation addresses = new AddressRotation(List.of(name), System::nanoTime, host -> List.of(down, up));
            addresses.refresh(Duration.ZERO);
            Await.until("the name is resolved", () -> addresses.known().order().contains(up));

            new NisAddress(name, "domain", Map.of(YpConstants.YPSERV, name), addresses)
                    .connect(YpConstants.YPSERV, Deadline.after(Await.SOON, TimeSource.system()))
                    .close();

            assertThat(addresses.known().order()).containsExactly(up, down);
        }
    }
}

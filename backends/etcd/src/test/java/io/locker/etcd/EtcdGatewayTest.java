package io.locker.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.api.BackendUnavailableException;
import io.locker.api.LockName;
import io.locker.internal.hosts.HostAddress;
import io.locker.internal.tls.TlsOptions;
import io.locker.spi.BackendUri;
import io.locker.spi.HostPort;
import io.locker.spi.StoreBackend;
import io.locker.spi.StoreSessions;
import io.locker.testkit.Await;
import io.locker.testkit.WakeRecorder;
import io.locker.testsupport.server.EtcdLaunchConfig;
import io.locker.testsupport.server.TestCertificate;
import io.locker.testsupport.server.TestServers;
import java.net.InetAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An address that offers etcd's JSON gateway, but no gRPC. */
@Tag("ci")
final class EtcdGatewayTest {
    private final int etcdPort = TestServers.shared(EtcdLaunchConfig.PLAIN).port();
    private final Http1OnlyProxy proxy = new Http1OnlyProxy(etcdPort);
    private final String prefix = "/tests/" + UUID.randomUUID();

    @AfterEach
    void close() {
        proxy.close();
    }

    @Test
    void clientsTakeTurnsThroughAProxyWithoutHttp2() throws Exception {
        EtcdTestStore.takeTurns(proxy.address() + prefix);
    }

    @Test
    void aGrpcClientWakesAGatewayClient() {
        LockName name = new LockName("größe");
        try (StoreBackend proxied = EtcdTestStore.open(proxy.address() + prefix, Await.SOON);
                StoreBackend direct = EtcdTestStore.open("etcd://127.0.0.1:" + etcdPort + prefix, Await.SOON)) {
            WakeRecorder woken = new WakeRecorder();
            proxied.sessions().open(new StoreSessions.NewSession("one", Duration.ofMinutes(5), "me"), woken);

            direct.post(name, List.of("claim"), Set.of("one"));

            Await.until("the wake-up", () -> woken.count() > 0);
            assertThat(proxied.read(name)).isEqualTo(direct.read(name));
            assertThat(proxied.names("", "", 10)).containsExactly(name);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "HTTP/1.1 404 Not Found\r\nContent-Length: 0\r\n\r\n",
                "HTTP/1.1 200 OK\r\nContent-Length: 7\r\n\r\n<html>\n",
                "-ERR unknown command POST\r\n",
                "SSH-2.0\r\n"
            })
    void aServerThatIsNotEtcdIsRefusedAtOnce(String response) {
        proxy.respondWith(response);

        EtcdTestStore.assertRefusedForGood(
                proxy.address(), "does not offer the gRPC API or the JSON gateway of etcd 3.4");
    }

    @Test
    void aProxyThatCannotReachEtcdIsAnOutage() throws Exception {
        proxy.respondWith("HTTP/1.1 502 Bad Gateway\r\nContent-Length: 0\r\n\r\n");
        CompletableFuture<StoreBackend> patient =
                CompletableFuture.supplyAsync(() -> EtcdTestStore.open(proxy.address(), Await.EVENTUALLY));

        assertThatThrownBy(() -> EtcdTestStore.open(proxy.address(), Duration.ofSeconds(1)))
                .isInstanceOfSatisfying(
                        BackendUnavailableException.class,
                        e -> assertThat(e.mayPass()).isTrue());

        proxy.respondWith(null);
        Await.get(patient).close();
    }

    @Test
    void aProxyWithTlsMustShowACertificateForItsName(@TempDir Path folder) throws Exception {
        TestCertificate files = TestCertificate.make(folder, "san=ip:127.0.0.1");
        String parameters = "?ca=" + files.certificate() + "&cert=" + files.certificate() + "&key=" + files.key();
        TlsOptions tls = Objects.requireNonNull(
                EtcdAddress.of(BackendUri.parse("etcds://host" + parameters)).tls());
        try (Http1OnlyProxy secure =
                        new Http1OnlyProxy(etcdPort, tls.load().context().getServerSocketFactory());
                EtcdChannelFactory channels = new EtcdChannelFactory(tls)) {
            EtcdTestStore.takeTurns("etcds://127.0.0.1:" + secure.port() + prefix + parameters);

            // A client would already stop at its attempt with gRPC.
            HostAddress wrongName =
                    new HostAddress(new HostPort("localhost", secure.port()), InetAddress.getLoopbackAddress());
            EtcdConnection connection =
                    EtcdGatewayConnection.open(channels.uriOf(wrongName), channels.sockets(wrongName));
            assertThat(EtcdException.ofConnect(Await.get(connection.established())))
                    .hasMessageContaining("TLS handshake with etcd failed");
        }
    }
}

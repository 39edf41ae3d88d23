package io.locker.kubernetes;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.api.BackendUnavailableException;
import io.locker.api.OutcomeUnknownException;
import io.locker.internal.proxy.Route;
import io.locker.kubernetes.ScriptedApiServer.Reply;
import io.locker.memory.VirtualTime;
import io.locker.spi.TimeSource;
import io.locker.spi.VersionedStore.Put;
import io.locker.testkit.Await;
import io.locker.testkit.TestProcess;
import io.locker.testsupport.server.KubernetesLaunchConfig;
import io.locker.testsupport.server.TunnelProxy;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Proxies, and names with several addresses. Names are resolved only by a hosts file of the test's own. */
final class RouteTest {
    private static final Put WRITE = new Put("lkey", "uid/7", "value", Set.of());
    private static final String LOGIN = Base64.getEncoder().encodeToString("me:p@ss+secret".getBytes(UTF_8));

    private final ScriptedApiServer server = new ScriptedApiServer();

    @TempDir
    private Path folder;

    @AfterEach
    void close() {
        server.close();
    }

    private String address(String host, String proxy) throws IOException {
        return "kubernetes:?kubeconfig="
                + Files.writeString(folder.resolve("config"), """
                current-context: c
                contexts: [{name: c, context: {cluster: k, user: u}}]
                users: [{name: u, user: {token: t}}]
                clusters:
                - name: k
                  cluster:
                    server: https://%s:%d
                    tls-server-name: 127.0.0.1
                    certificate-authority: %s
                    proxy-url: "%s"
                """.formatted(
                                host,
                                server.port(),
                                KubernetesLaunchConfig.certificate().certificate(),
                                proxy));
    }

    private LeaseStore openThrough(String proxy) throws IOException {
        return LeaseStore.of(KubernetesTestStore.request(address("127.0.0.1", proxy), new VirtualTime()));
    }

    /** Opens a store with the routes that a proxy of the process gives, which never applies to the loopback address. */
    private LeaseStore openPreferring(int proxyPort, TimeSource time) throws IOException {
        try (LeaseStore plain = openThrough("127.0.0.1:" + proxyPort)) {
            Cluster only = plain.cluster();
            Cluster both =
                    new Cluster(only.endpoint(), List.of(only.routes().get(0), Route.DIRECT), "shop", only.logins());
            return new LeaseStore(both, "locker", KubernetesTestStore.request("kubernetes:", time));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"http://me:p%40ss+secret@", "socks5://"})
    void requestsShareATunnelThroughTheKubeconfigsProxy(String start) throws IOException {
        try (TunnelProxy proxy = new TunnelProxy(server.port(), LOGIN);
                LeaseStore store = openThrough(start + "127.0.0.1:" + proxy.port())) {
            assertThat(store.put(WRITE, Await.EVENTUALLY)).isEmpty();
            assertThat(store.get("lkey", Await.EVENTUALLY)).isEmpty();

            assertThat(proxy.tunnels()).containsExactly("127.0.0.1:" + server.port());
            assertThat(server.requests()).hasSize(2);
        }
    }

    @Test
    void theKubeconfigsProxyIsNeverBypassed() throws IOException {
        try (TunnelProxy proxy = new TunnelProxy(server.port(), LOGIN);
                LeaseStore store = openThrough("http://me:secret@127.0.0.1:" + proxy.port())) {
            assertThatThrownBy(() -> store.put(WRITE, Await.EVENTUALLY))
                    .isInstanceOf(BackendUnavailableException.class)
                    .hasMessageContainingAll("status=407", "proxy=127.0.0.1:" + proxy.port())
                    .hasMessageNotContaining("secret");
            assertThat(server.requests()).isEmpty();
        }
    }

    @Test
    void aSilentProxyOfTheProcessLeavesTimeForTheDirectRoute() throws Exception {
        VirtualTime time = new VirtualTime();
        try (ServerSocket proxy = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
                LeaseStore store = openPreferring(proxy.getLocalPort(), time)) {
            FutureTask<Optional<String>> write = new FutureTask<>(() -> store.put(WRITE, Await.EVENTUALLY));
            new Thread(write).start();
            try (Socket silent = proxy.accept()) {
                assertThat(silent.getInputStream().readNBytes(7))
                        .asString(UTF_8)
                        .isEqualTo("CONNECT");
                time.advance(Await.EVENTUALLY.dividedBy(2));

                assertThat(Await.get(write)).isEmpty();
                assertThat(store.get("lkey", Await.EVENTUALLY)).isEmpty();
            }
        }
    }

    @Test
    void aSentWriteIsNotRepeatedOnAnotherRoute() throws IOException {
        server.answer(request -> Reply.HANG_UP);
        try (TunnelProxy proxy = new TunnelProxy(server.port(), "");
                LeaseStore store = openPreferring(proxy.port(), TimeSource.system())) {
            assertThatThrownBy(() -> store.put(WRITE, Await.EVENTUALLY)).isInstanceOf(OutcomeUnknownException.class);
            assertThat(server.requests()).hasSize(1);
        }
    }

    @Test
    @Tag("ci")
    void theProxyOfTheJvmResolvesTheServersName() throws IOException {
        try (TunnelProxy proxy = new TunnelProxy(server.port(), "")) {
            writeInAnotherProcess("", "-Dhttps.proxyHost=127.0.0.1", "-Dhttps.proxyPort=" + proxy.port());

            assertThat(proxy.tunnels()).containsExactly("api.test:" + server.port());
        }
    }

    @Test
    @Tag("ci")
    @EnabledOnOs(OS.LINUX)
    void aSilentFirstAddressIsPassedOver() throws IOException {
        InetAddress first = InetAddress.getByAddress(new byte[] {127, 0, 0, 2});
        try (ServerSocket silent = new ServerSocket(server.port(), 50, first)) {
            writeInAnotherProcess(silent.getInetAddress().getHostAddress() + " api.test\n127.0.0.1 api.test\n");

            assertThat(server.requests()).hasSize(1);
        }
    }

    @Test
    @Tag("slow")
    @EnabledOnOs(OS.LINUX)
    void aClosedAddressDoesNotHideTheWrongCertificateOfAnother() throws IOException {
        Path hosts = Files.writeString(folder.resolve("hosts"), "127.0.0.1 other.test\n127.0.0.2 other.test\n");
        String address = server.address().replace("127.0.0.1", "other.test") + "&tokenFile="
                + Files.writeString(folder.resolve("token"), "dummy");

        TestProcess.Result result = TestProcess.java(List.of("-Djdk.net.hosts.file=" + hosts), OneWrite.class, address)
                .environment(variables -> variables.keySet().removeIf("HTTPS_PROXY"::equalsIgnoreCase))
                .run();

        assertThat(result.output()).contains("certificate is not trusted");
    }

    private void writeInAnotherProcess(String hosts, String... more) throws IOException {
        List<String> options = new ArrayList<>(List.of(more));
        options.add("-Djdk.net.hosts.file=" + Files.writeString(folder.resolve("hosts"), hosts));
        TestProcess.java(options, OneWrite.class, address("api.test", ""))
                .environment(variables -> variables.keySet().removeIf("HTTPS_PROXY"::equalsIgnoreCase))
                .run()
                .requireSuccess();
    }

    static final class OneWrite {
        private OneWrite() {}

        public static void main(String[] address) {
            try (LeaseStore store = LeaseStore.of(KubernetesTestStore.request(address[0]))) {
                store.put(WRITE, Await.EVENTUALLY);
            }
        }
    }
}

package io.locker.dynamodb;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.api.BackendUnavailableException;
import io.locker.api.OutcomeUnknownException;
import io.locker.internal.tls.TlsOptions;
import io.locker.memory.VirtualTime;
import io.locker.spi.BackendProvider.OpenRequest;
import io.locker.spi.BackendUri;
import io.locker.spi.TimeSource;
import io.locker.spi.VersionedStore.Put;
import io.locker.testkit.Await;
import io.locker.testsupport.server.TestCertificate;
import io.locker.testsupport.server.TunnelProxy;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Requests with a proxy in the environment. */
final class DynamoDbProxyTest {
    /** A spelling of the loopback address that is not exempt from the proxy. */
    private static final String HOST = "[::ffff:7f00:1]";

    private static final Put WRITE = new Put("lkey", null, "value", Set.of());
    private static final String LOGIN = Base64.getEncoder().encodeToString("me:p@ss+secret".getBytes(UTF_8));

    private static TestCertificate certificate;

    @AutoClose
    private final ScriptedServer plain = new ScriptedServer();

    @AutoClose
    private final ScriptedServer secure = startWithTls();

    @AutoClose
    private final ScriptedServer forwarder = new ScriptedServer();

    @BeforeAll
    static void makeCertificate(@TempDir Path folder) {
        certificate = TestCertificate.make(folder, "san=ip:127.0.0.1");
    }

    private static ScriptedServer startWithTls() {
        TlsOptions files = new TlsOptions(null, certificate.certificate(), certificate.key());
        return new ScriptedServer(files.load().context());
    }

    private DynamoDbStore open(boolean tls, String proxy, TimeSource time) {
        String text = tls
                ? secure.address().replace("http:", "https:") + "&ca=" + certificate.certificate()
                : plain.address();
        OpenRequest request =
                new OpenRequest(BackendUri.parse(text.replace("127.0.0.1", HOST)), Await.EVENTUALLY, time);
        DynamoDbAddress address = DynamoDbAddress.of(request);
        Map<String, String> environment = Map.of(tls ? "HTTPS_PROXY" : "http_proxy", proxy);
        return new DynamoDbStore(DynamoDbConnection.create(address, request, environment), address.options(), request);
    }

    private DynamoDbStore openWithForwarder() {
        return open(false, "me:p%40ss+secret@127.0.0.1:" + forwarder.port(), TimeSource.system());
    }

    @ParameterizedTest
    @ValueSource(strings = {"http://me:p%40ss+secret@", "me:p@ss+secret@", "socks5://"})
    void requestsGoThroughATunnel(String start) throws IOException {
        try (TunnelProxy proxy = new TunnelProxy(secure.port(), LOGIN);
                DynamoDbStore store = open(true, start + "127.0.0.1:" + proxy.port(), TimeSource.system())) {
            assertThat(store.put(WRITE, Await.EVENTUALLY)).isPresent();

            assertThat(proxy.tunnels()).isNotEmpty().containsOnly(HOST + ":" + secure.port());
            assertThat(secure.requests("PutItem")).hasSize(1);
        }
    }

    @Test
    void aProxyThatOpensNoTunnelIsBypassedAndNamedInAFailure() throws IOException {
        try (TunnelProxy proxy = new TunnelProxy(secure.port(), LOGIN);
                DynamoDbStore store = open(true, "me:secret@127.0.0.1:" + proxy.port(), TimeSource.system())) {
            assertThat(store.put(WRITE, Await.EVENTUALLY)).isPresent();
            store.suspend();
            secure.close();

            assertThatThrownBy(() -> store.put(WRITE, Await.EVENTUALLY))
                    .isInstanceOf(BackendUnavailableException.class)
                    .hasMessageContainingAll("status=407", "proxy=127.0.0.1:" + proxy.port(), "proxy=none")
                    .hasMessageNotContaining("secret");
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aSilentProxyLeavesTimeForTheDirectRoute(boolean tls) throws Exception {
        VirtualTime time = new VirtualTime();
        try (ServerSocket proxy = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
            FutureTask<DynamoDbStore> opening =
                    new FutureTask<>(() -> open(tls, "127.0.0.1:" + proxy.getLocalPort(), time));
            new Thread(opening).start();
            try (Socket silent = proxy.accept()) {
                assertThat(silent.getInputStream().read()).isPositive();
                time.advance(Await.EVENTUALLY.dividedBy(2));

                try (DynamoDbStore store = Await.get(opening)) {
                    assertThat(store.put(WRITE, Await.EVENTUALLY)).isPresent();
                }
            }
        }
    }

    @Test
    void aForwardingProxyGetsTheWholeRequestAfterItsLogin() {
        forwarder.next(exchange -> {
            exchange.getResponseHeaders().add("Proxy-Authenticate", "Basic realm=test");
            ScriptedServer.respond(407, "Log in").handle(exchange);
        });

        openWithForwarder().close();

        assertThat(forwarder.requests("DescribeTable"))
                .hasSize(2)
                .allMatch(request -> request.body().contains("locks"));
        assertThat(plain.requests("DescribeTable")).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {302, 403, 407, 502, 503})
    void aProxyThatDoesNotForwardIsBypassed(int status) {
        forwarder.always(ScriptedServer.respond(status, "No"));
        try (DynamoDbStore store = openWithForwarder()) {
            assertThat(store.put(WRITE, Await.EVENTUALLY)).isPresent();

            assertThat(forwarder.requests("PutItem")).isEmpty();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aForwardedWriteIsNotRepeatedOnAnotherRoute(boolean responds) {
        try (DynamoDbStore store = openWithForwarder()) {
            forwarder.always(responds ? ScriptedServer.respond(504, "Late") : ScriptedServer.DISCONNECT);

            assertThatThrownBy(() -> store.put(WRITE, Await.EVENTUALLY)).isInstanceOf(OutcomeUnknownException.class);

            assertThat(plain.requests("PutItem")).isEmpty();
            assertThat(store.put(WRITE, Await.EVENTUALLY)).as("the next write").isPresent();
        }
    }

    @Test
    void aTimeoutNamesTheProxy() {
        try (DynamoDbStore store = openWithForwarder()) {
            forwarder.always(ScriptedServer.SILENCE);

            assertThatThrownBy(() -> store.put(WRITE, Duration.ofSeconds(2)))
                    .hasMessageContaining("proxy=127.0.0.1:" + forwarder.port());
        }
    }
}

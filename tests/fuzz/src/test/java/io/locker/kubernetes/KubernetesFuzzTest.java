package io.locker.kubernetes;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.locker.api.BackendUnavailableException;
import io.locker.fuzz.RefusalChecks;
import io.locker.internal.proxy.ProcessProxy;
import io.locker.internal.proxy.Route;
import io.locker.spi.BackendProvider.OpenRequest;
import io.locker.spi.BackendUri;
import io.locker.spi.Checkup;
import io.locker.spi.HostPort;
import io.locker.spi.TimeSource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.provider.MethodSource;

/** Addresses, kubeconfigs and the API server's responses. Nothing connects, and no file that they name is read. */
@Tag("ci")
class KubernetesFuzzTest {
    private static Stream<byte[]> bytes(String... texts) {
        return Stream.of(texts).map(text -> text.getBytes(UTF_8));
    }

    static Stream<byte[]> addresses() {
        return bytes("kubernetes:shop?prefix=a&context=b", "kubernetes://[::1]:5/a/?tokenFile=t", "kubernetes:../a");
    }

    @MethodSource("addresses")
    @FuzzTest
    void anAddressIsReadOrRefused(byte[] bytes) {
        try {
            BackendUri uri = BackendUri.parse(new String(bytes, UTF_8));
            KubernetesAddress address =
                    KubernetesAddress.of(new OpenRequest(uri, Duration.ofSeconds(1), TimeSource.system()));
            assertThat(address.namespace() + address.prefix()).matches("[a-z0-9-]+");
        } catch (IllegalArgumentException e) {
            RefusalChecks.check(e);
        }
    }

    static Stream<byte[]> kubeconfigs() {
        return bytes("""
                current-context: &c "c"
                contexts:
                - {name: *c, context: {cluster: k, namespace: 1.5e3}}
                clusters:
                - name: k
                  cluster:
                    server: !!str https://[::1]:6443/a/
                    certificate-authority-data: |
                      YQ==
                """, "a: !!binary x", "a: \"\\UFFFFFFFF\"", "&a [*a]: b", "&a {<<: *a}", "[".repeat(20_000), "");
    }

    @MethodSource("kubeconfigs")
    @FuzzTest
    void aKubeconfigIsReadOrRefused(byte[] bytes) throws IOException {
        Path file = Files.write(Files.createTempFile("kubeconfig", ""), bytes);
        try {
            assertThat(Kubeconfig.read(List.of(file), "").endpoint().path()).matches("(/[!-~]*)?");
        } catch (BackendUnavailableException e) {
            assertThat(e.mayPass()).isFalse();
            assertThat(e).hasMessageContaining("kubeconfig=");
        } finally {
            Files.delete(file);
        }
    }

    static Stream<byte[]> proxies() {
        return bytes("http://me:p%40ss@[::1]:3128/", "socks5://a", "http://%:%@a", "10.0.0.0/999,*.a:1,::/0,/,[");
    }

    @MethodSource("proxies")
    @FuzzTest
    void theProxyVariablesAlwaysLeaveTheDirectRoute(byte[] bytes) {
        String text = new String(bytes, UTF_8);
        for (String proxy : List.of(text, "proxy.invalid")) {
            assertThat(ProcessProxy.routesTo(
                            "https", new HostPort("192.0.2.1", 443), Map.of("HTTPS_PROXY", proxy, "NO_PROXY", text)))
                    .endsWith(Route.DIRECT);
        }
    }

    static Stream<byte[]> credentials() {
        return bytes("{\"status\":{\"token\":\"t\",\"expirationTimestamp\":\"2030-01-01T00:00:00+01:00\"}}", "{}");
    }

    @MethodSource("credentials")
    @FuzzTest
    void aPluginsOutputIsReadOrRefused(byte[] bytes) {
        PluginRun neverStarted = new PluginRun(new PluginRun.Command(List.of("plugin"), Map.of(), ""));
        try {
            LoginSource.Identity identity =
                    neverStarted.parse(Node.ofJson(new String(bytes, UTF_8))).identity();
            assertThat(identity.token() + identity.certificate()).isNotEmpty();
        } catch (BackendUnavailableException e) {
            assertThat(e).hasMessageEndingWith("command=plugin");
        }
    }

    static Stream<byte[]> responses() {
        return bytes(
                "{\"metadata\":{\"name\":\"a\",\"uid\":7,\"annotations\":{\"locker.io/key\":\"\\u00e9\"}}}",
                "{\"message\":\"User cannot get\",\"details\":{\"kind\":[1e999999999999,null,-0.5]}}",
                "{\"a\":".repeat(20_000),
                "<html>",
                "");
    }

    @MethodSource("responses")
    @FuzzTest
    void aResponseIsReadOrReported(byte[] bytes) {
        String text = new String(bytes, UTF_8);
        LeaseLayout layout = new LeaseLayout("shop", "locker");
        ApiResponse response = new ApiResponse(400 + bytes.length % 110, Node.ofJson(text), text, text);

        layout.item(response.body())
                .ifPresent(item -> assertThat(item.version()).contains("/"));
        assertThat(response.pause().toSeconds()).isBetween(0L, 10L);
        assertThat(new ApiErrors("", TimeSource.system()).of(layout.get("f"), response))
                .hasMessageContaining("status=" + response.status());
    }

    static Stream<byte[]> claims() {
        return bytes("{\"exp\":999999999999}", "{\"exp\":1e999,\"kubernetes.io\":[]}", "{\"exp\":-1}", "");
    }

    @MethodSource("claims")
    @FuzzTest
    void aTokensExpiryIsReadOrIgnored(byte[] bytes) {
        Checkup checkup = new Checkup(Clock.systemUTC());
        TokenExpiry.examine("a." + Base64.getUrlEncoder().encodeToString(bytes) + ".c", true, Instant.EPOCH, checkup);
        assertThat(checkup.results()).hasSizeLessThan(2);
    }
}

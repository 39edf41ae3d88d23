package io.locker.server.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.server.LockerServer;
import io.locker.server.NodeAddress;
import io.locker.server.TestNodes;
import io.locker.server.remote.TestCluster;
import io.locker.testkit.Await;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What proxies and load balancers send to a node, and what they need from it. */
@Timeout(120)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class ProxyRequestTest {
    private final NodeAddress self = TestCluster.freeAddress();
    private LockerServer server;

    @BeforeAll
    void start(@TempDir Path root) throws Exception {
        HttpLimits limits = HttpLimits.defaults().withTimeouts(Duration.ofSeconds(1), Duration.ofSeconds(620));
        server = LockerServer.start(TestNodes.member(root, self, List.of(self)), TestNodes.unprotected(), limits);
        Await.get(server.ready());
    }

    @AfterAll
    void stop() {
        server.close();
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            GET /healthz HTTP/1.1, 400, one Host header. count=0
            GET /healthz HTTP/1.1|Host: localhost|Host: localhost, 400, one Host header. count=2
            GET /healthz HTTP/1.1|Host: a b, 400, one name or IP address
            GET /healthz HTTP/1.0, 200, ok
            GET HTTP://localhost:1/v1/locks?limit=1 HTTP/1.1|Host: other.example, 200, names
            GET http://other.example/v1/locks HTTP/1.1|Host: localhost, 403, other-host
            GET /LONG HTTP/1.1|Host: localhost, 414, limitBytes=8192
            GET / HTTP/1.1|Host: localhost|X: LONG, 431, limitBytes=16384
            POST / HTTP/1.1|Host: localhost|Content-Length: 70000, 413, limitBytes=65536
            POST / HTTP/1.1|Host: localhost|Content-Length: 70000|Expect: 100-continue, 413, limitBytes=65536
            POST / HTTP/1.1|Host: localhost|Content-Length: 2|Expect: 100-continue, 100, Continue
            """)
    void aProxyRequestIsServedOrGetsAClearError(String lines, int status, String text) throws IOException {
        try (RawConnection raw = new RawConnection(self.httpPort())) {
            raw.write((lines + "||").replace("|", "\r\n").replace("LONG", "a".repeat(17_000)));
            raw.awaitText(text);

            assertThat(raw.read()).startsWith("HTTP/1.1 " + status);
        }
    }

    @Test
    void aWaitEndsAtTheLimitThatTheResponseStates() {
        HttpClients.Client client = new HttpClients().at("http://" + self.http());
        assertThat(client.acquire("a", "\"ttl\":600").text("session")).startsWith("hold.600000.");

        HttpClients.Answer waiting =
                client.post("/v1/locks/a/acquire", "{\"wait\":\"1m30s\"}").with(202);

        assertThat(waiting.headers().firstValue("Locker-Max-Wait")).hasValue("1");
        assertThat(waiting.headers().firstValue("Keep-Alive")).hasValue("timeout=620");
    }
}

package io.locker.server.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.server.LockerServer;
import io.locker.server.NodeAddress;
import io.locker.server.SecurityConfig;
import io.locker.server.TestNodes;
import io.locker.server.access.AccessFiles;
import io.locker.server.http.request.AllowedHosts;
import io.locker.testkit.Await;
import io.locker.testsupport.server.TestServers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the requests that browsers send on behalf of web pages, and those of other programs. */
@Timeout(180)
final class CrossSiteRequestTest {
    private static final String TAKE = "POST /v1/locks/a/acquire";
    private static final String SHOW = "GET /v1/locks/a";
    private static final String OWN = "Host: localhost:7421";

    @TempDir
    Path root;

    private final NodeAddress self =
            new NodeAddress("127.0.0.1", TestServers.freePort(), TestServers.freePort(), TestServers.freePort());
    private @Nullable LockerServer server;

    private void start(SecurityConfig security) throws Exception {
        LockerServer started = TestNodes.start(TestNodes.alone(root.resolve("data"), self), security);
        server = started;
        Await.get(started.ready());
    }

    @AfterEach
    void stop() {
        if (server != null) {
            server.close();
        }
    }

    /** Sends a request without a body, as a page can without a preflight, and returns the response. */
    private String send(String what, String... headers) throws IOException {
        try (RawConnection raw = new RawConnection(self.httpPort())) {
            raw.write(what + " HTTP/1.1\r\nConnection: close\r\n" + String.join("\r\n", headers) + "\r\n\r\n");
            raw.awaitEnd();
            return raw.read();
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Sec-Fetch-Site: cross-site",
                "Sec-Fetch-Site: same-site",
                "Origin: https://evil.example",
                "Origin: http://localhost:8080",
                "Origin: null"
            })
    void aCrossSiteRequestCannotAcquireALock(String header) throws Exception {
        start(TestNodes.unprotected());

        assertThat(send(TAKE, OWN, header))
                .startsWith("HTTP/1.1 403 ")
                .contains("\"type\":\"urn:locker:problem:other-site\"")
                .contains("use a program, such as curl, or type the address into the browser");
        assertThat(send(SHOW, OWN)).startsWith("HTTP/1.1 200 ").contains("\"free\":true");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "User-Agent: curl/8",
                "Sec-Fetch-Mode: cors",
                "Sec-Fetch-Site: none",
                "Sec-Fetch-Site: same-origin",
                "Origin: http://localhost:7421"
            })
    void programsAndDirectBrowserRequestsAreServed(String header) throws Exception {
        start(TestNodes.unprotected());

        assertThat(send(TAKE, OWN, header)).startsWith("HTTP/1.1 200 ");
    }

    @Test
    void anUnknownHostNameIsRefused() throws Exception {
        start(TestNodes.unprotected());
        String evil = "Host: evil.example:" + self.httpPort();

        for (String request : List.of(SHOW, TAKE, "GET /v1/locks", "GET /v1/cluster", "POST /v1/locks/a/break")) {
            assertThat(send(request, evil, "Sec-Fetch-Site: same-origin"))
                    .as(request)
                    .startsWith("HTTP/1.1 403 ")
                    .contains("\"type\":\"urn:locker:problem:other-host\"")
                    .contains("add this name to the http-hosts setting. host=evil.example");
        }
        assertThat(send(SHOW, OWN, evil)).startsWith("HTTP/1.1 400 ");
        assertThat(send("GET /healthz", evil)).startsWith("HTTP/1.1 200 ");
        assertThat(send("GET /metrics", evil)).startsWith("HTTP/1.1 200 ");
    }

    @Test
    void aConfiguredHostNameIsAccepted() throws Exception {
        start(new SecurityConfig(
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                new SecurityConfig.Exposure(false, Set.of("locks.example"), UiSettings.Mode.OFF, false)));

        assertThat(send(TAKE, "Host: locks.example")).startsWith("HTTP/1.1 200 ");
        assertThat(send(SHOW, "Host: other.example")).startsWith("HTTP/1.1 403 ");
    }

    @Test
    void withAccessControlAnyHostIsAcceptedButNotAnyOrigin() throws Exception {
        Path rules = Files.writeString(root.resolve("rules"), "allow ann acquire *");
        Path tokens = Files.writeString(root.resolve("tokens"), "");
        start(new SecurityConfig(
                Optional.of(new AccessFiles(rules, Optional.of(tokens))),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                TestNodes.exposure(false)));

        assertThat(send(SHOW, "Host: evil.example")).startsWith("HTTP/1.1 401 ");
        assertThat(send(TAKE, OWN, "Sec-Fetch-Site: cross-site")).startsWith("HTTP/1.1 403 ");
    }

    @ParameterizedTest
    @CsvSource({
        "localhost, true, true",
        "LocalHost.:7421, true, true",
        "a.localhost, true, true",
        "127.0.0.1:7421, true, true",
        "[::1]:7421, true, true",
        "10.1.2.3, true, true",
        "db1.example, true, true",
        "a.b.corp.example, true, true",
        "corp.example, false, false",
        "evil-db1.example, false, false",
        "127.0.0.1.evil.example, false, false",
        "'', false, true",
        "locker, false, true",
        "locker.jobs.svc, false, true",
        "locker.jobs.svc.cluster.local:7421, false, true",
        "locker.jobs, false, false"
    })
    void onlyHostNamesThatOutsidersCannotRegisterAreAccepted(String host, boolean onTheMachine, boolean inTheNetwork) {
        List<String> names = List.of("DB1.example", "*.corp.example");

        assertThat(AllowedHosts.of(names, false).serves(host)).isEqualTo(onTheMachine);
        assertThat(AllowedHosts.of(names, true).serves(host)).isEqualTo(inTheNetwork);
        assertThat(AllowedHosts.any().serves(host)).isTrue();
    }
}

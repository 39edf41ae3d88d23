package io.locker.ui.web;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.api.BackendUnavailableException;
import io.locker.api.OutcomeUnknownException;
import io.locker.ui.model.FakeSource;
import io.locker.ui.model.Monitor;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What the standalone server refuses. */
final class UiServerTest {
    private static final InetSocketAddress LOOPBACK = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
    private static final String HOST = "Host: localhost:7430";
    private static final String FORM = "Content-Type: application/x-www-form-urlencoded";
    private static final String BREAK = "name=a&token=" + FakeSource.TOKEN + "&reason=stuck+job";

    private final FakeSource source = new FakeSource().set("a", "holder");
    private final Monitor monitor = new Monitor(source);
    private final List<UiServer> servers = new ArrayList<>();

    @AfterEach
    void close() {
        servers.forEach(UiServer::close);
        monitor.close();
    }

    private UiServer start(boolean allowBreak) throws IOException {
        servers.add(UiServer.start(monitor, null, LOOPBACK, allowBreak));
        return servers.get(0);
    }

    private static String login(UiServer server) {
        return "Authorization: Bearer " + server.token();
    }

    private static String send(UiServer server, String request, String body, String... headers) throws IOException {
        try (Socket socket = new Socket(LOOPBACK.getAddress(), server.url().getPort())) {
            String text = request + " HTTP/1.1\r\nConnection: close\r\nContent-Length: " + body.length() + "\r\n"
                    + String.join("\r\n", headers) + "\r\n\r\n" + body;
            socket.getOutputStream().write(text.getBytes(StandardCharsets.UTF_8));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private static String breakLock(UiServer server, String form) throws IOException {
        return send(server, "POST /api/break", form, HOST, FORM, login(server));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Origin: https://evil.example",
                "Origin: http://localhost:8080",
                "Origin: null",
                "Sec-Fetch-Site: cross-site",
                "Sec-Fetch-Site: same-site"
            })
    void aForeignOriginNeitherReadsNorBreaks(String origin) throws IOException {
        UiServer server = start(true);

        assertThat(send(server, "GET /api/locks", "", HOST, origin)).startsWith("HTTP/1.1 403 ");
        assertThat(send(server, "POST /api/break", BREAK, HOST, FORM, origin, login(server)))
                .startsWith("HTTP/1.1 403 ");
        assertThat(send(server, "GET /icon.svg", "", HOST, origin)).as("a link").startsWith("HTTP/1.1 200 ");
        assertThat(source.breaks()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "evil.example:7430, 403",
        "localhost.evil.example, 403",
        "127.0.0.1.evil.example, 403",
        "LocalHost, 200",
        "127.0.0.1:8000, 200",
        "[::1]:7430, 200"
    })
    void onlyHostNamesThatAreSafeFromDnsRebindingAreServed(String host, int status) throws IOException {
        UiServer server = start(false);

        assertThat(send(server, "GET /api/status", "", "Host: " + host, "Origin: http://" + host, login(server)))
                .startsWith("HTTP/1.1 " + status);
    }

    @ParameterizedTest
    @CsvSource({
        "GET /icon.svg, 200",
        "HEAD /icon.svg, 200",
        "GET /api/locks, 200",
        "GET /api/none, 404",
        "GET /api/break, 405",
        "POST /icon.svg, 405",
        "GET /../web/UiServer.class, 404",
        "GET /%2e%2e/page/icon.svg, 404"
    })
    void everyResponseHasTheStrictPolicy(String request, int status) throws IOException {
        UiServer server = start(false);

        assertThat(send(server, request, "", HOST, login(server)))
                .startsWith("HTTP/1.1 " + status)
                .containsIgnoringCase("Content-Security-Policy: default-src 'none'; script-src 'self';")
                .contains("frame-ancestors 'none'", "nosniff")
                .doesNotContain("unsafe-")
                .doesNotContainIgnoringCase("Access-Control-");
    }

    @Test
    void thePageIsReadOnlyUnlessBreakingIsSwitchedOn() throws IOException {
        UiServer server = start(false);

        assertThat(breakLock(server, BREAK)).startsWith("HTTP/1.1 403 ").contains("read-only");
        assertThat(source.breaks()).isEmpty();
    }

    @Test
    void aBreakNeedsTheLoginAReasonAndTheTokenOfTheHold() throws IOException {
        UiServer server = start(true);

        assertThat(send(server, "POST /api/break", BREAK, HOST, FORM)).startsWith("HTTP/1.1 401 ");
        assertThat(send(server, "POST /api/break", BREAK, HOST, FORM, login(server) + "0"))
                .startsWith("HTTP/1.1 401 ");
        assertThat(send(server, "POST /api/break", BREAK, HOST, login(server))).startsWith("HTTP/1.1 400 ");
        for (String form : List.of(
                "token=1024",
                "token=1024&reason=+",
                "token=1024&reason=a%0Ab",
                "reason=r",
                "reason=r&token=0",
                "reason=r&token=" + "9".repeat(30))) {
            assertThat(breakLock(server, "name=a&" + form)).as(form).startsWith("HTTP/1.1 400 ");
        }
        assertThat(breakLock(server, "name=a&reason=r&token=2048")).startsWith("HTTP/1.1 409 ");
        assertThat(source.breaks()).isEmpty();

        assertThat(server.loginUrl()).hasFragment("token=" + server.token());
        assertThat(breakLock(server, BREAK)).startsWith("HTTP/1.1 200 ");
        assertThat(source.breaks()).containsExactly("a: stuck job");
    }

    @Test
    void aFailedBreakSaysWhetherItMayHaveHappened() throws IOException {
        UiServer server = start(true);

        source.failWith(new BackendUnavailableException("The store is gone.", null));
        assertThat(breakLock(server, BREAK)).startsWith("HTTP/1.1 503 ").contains("The store is gone.");
        source.failWith(new OutcomeUnknownException("The reply was lost.", null));
        assertThat(breakLock(server, BREAK)).startsWith("HTTP/1.1 504 ").contains("outcome-unknown");
    }

    @ParameterizedTest
    @ValueSource(strings = {"locks", "status", "lock?name=a"})
    void anotherUserOfTheMachineCannotRead(String route) throws IOException {
        UiServer server = start(false);

        assertThat(send(server, "GET /api/" + route, "", HOST)).startsWith("HTTP/1.1 401 ");
        assertThat(send(server, "GET /api/" + route, "", HOST, login(server))).startsWith("HTTP/1.1 200 ");
        assertThat(server.loginUrl()).hasFragment("token=" + server.token());
    }

    @Test
    void theDemoNeedsTheTokenOnlyForABreak() throws IOException {
        UiServer server = UiServer.startDemo(monitor, LOOPBACK);
        servers.add(server);

        assertThat(send(server, "GET /api/locks", "", HOST)).startsWith("HTTP/1.1 200 ");
        assertThat(send(server, "POST /api/break", BREAK, HOST, FORM)).startsWith("HTTP/1.1 401 ");
    }
}

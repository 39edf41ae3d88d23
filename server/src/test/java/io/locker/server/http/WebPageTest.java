package io.locker.server.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.server.SecurityConfig;
import io.locker.server.TestNodes;
import io.locker.server.access.AccessFiles;
import io.locker.server.access.Principal;
import io.locker.server.access.TestTokens;
import io.locker.server.remote.TestCluster;
import io.locker.testkit.Await;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The web page as the lock server serves it. */
@Timeout(180)
@Tag("ci")
final class WebPageTest {
    private static final String RULES = """
            allow ann acquire ann/*
            allow bob acquire,break bob/*
            allow bob inspect ann/open
            allow root inspect *
            allow root administer
            """;

    private static final Pattern FOLLOWER = Pattern.compile(
            "\"role\":\"follower\",\"healthy\":true,\"lag\":0,\"term\":[0-9]+,\"sessions\":[0-9]+,\"locks\":2");

    @TempDir
    Path root;

    private @Nullable TestCluster started;
    private int port;
    private boolean keepsObserving;

    @AfterEach
    void stop() {
        if (started != null) {
            started.close();
            started = null;
        }
    }

    private SecurityConfig open(UiSettings.Mode mode) {
        return new SecurityConfig(
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                new SecurityConfig.Exposure(false, Set.of(), mode, keepsObserving));
    }

    private SecurityConfig withRules(UiSettings.Mode mode) throws IOException {
        Path rules = Files.writeString(root.resolve("rules"), RULES);
        Path tokens = Files.write(
                root.resolve("tokens"),
                Stream.of("ann", "bob", "root", "eve")
                        .map(user -> TestTokens.line(new Principal(user), token(user)))
                        .toList());
        return new SecurityConfig(
                Optional.of(new AccessFiles(rules, Optional.of(tokens))),
                Optional.empty(),
                Optional.empty(),
                Optional.of(root.resolve("audit.log")),
                new SecurityConfig.Exposure(false, Set.of(), mode, keepsObserving));
    }

    private static String token(String user) {
        return user + "-0123456789012345678901234567890123456789";
    }

    private static String as(String user) {
        return "Authorization: Bearer " + token(user);
    }

    private TestCluster start(int nodes, SecurityConfig security) {
        TestCluster cluster = TestCluster.start(root, nodes, node -> security);
        started = cluster;
        port = cluster.address((cluster.leader() + 1) % nodes).httpPort();
        return cluster;
    }

    private String send(String request, String body, String... headers) {
        List<String> lines = new ArrayList<>(List.of(request + " HTTP/1.1", "Connection: close"));
        lines.add("Content-Length: " + body.length());
        lines.addAll(List.of(headers));
        if (lines.stream().noneMatch(line -> line.startsWith("Host:"))) {
            lines.add("Host: localhost");
        }
        try (RawConnection raw = new RawConnection(port)) {
            raw.write(String.join("\r\n", lines) + "\r\n\r\n" + body);
            raw.awaitEnd();
            return raw.read();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the first response that contains a text. */
    private String await(String route, String expected, String... headers) {
        String[] response = {""};
        Await.until(Await.EVENTUALLY, route + " has " + expected, () -> {
            response[0] = send("GET /ui/api/" + route, "", headers);
            return response[0].contains(expected);
        });
        return response[0];
    }

    /** Acquires a lock, and returns the token. An election is the only reason to repeat the request. */
    private String acquire(String name, String login) {
        String body = "{\"ttl\":\"10m\",\"requestId\":\"" + name.replace('/', '-') + "\"}";
        String[] response = {""};
        Await.until(Await.EVENTUALLY, "a leader answers", () -> {
            response[0] = send("POST /v1/locks/" + name + "/acquire", body, "Content-Type: application/json", login);
            return !response[0].startsWith("HTTP/1.1 503 ");
        });
        assertThat(response[0]).startsWith("HTTP/1.1 200 ");
        return HttpClients.read(response[0].substring(response[0].indexOf("\r\n\r\n")))
                .path("token")
                .asText();
    }

    private String breakLock(String name, String token, String header) {
        String form = "name=" + name + "&token=" + token + "&reason=stuck";
        return send("POST /ui/api/break", form, "Content-Type: application/x-www-form-urlencoded", header);
    }

    @Test
    void thePageIsOffByDefault() {
        start(1, TestNodes.unprotected());
        assertThat(send("GET /ui/icon.svg", "")).startsWith("HTTP/1.1 404 ");
        assertThat(send("GET /ui/api/locks", "")).startsWith("HTTP/1.1 404 ");
    }

    @Test
    void withoutAccessRulesEverybodyReadsAndNobodyBreaks() {
        start(1, open(UiSettings.Mode.BREAK));
        String token = acquire("a", "Accept: */*");

        assertThat(await("locks", "\"token\":\"" + token + "\""))
                .contains("\"liveness\":\"alive\"", "\"breaking\":\"off\"");
        assertThat(breakLock("a", token, "Accept: */*"))
                .startsWith("HTTP/1.1 403 ")
                .contains("read-only");
        assertThat(send("GET /ui", "")).startsWith("HTTP/1.1 308 ").containsIgnoringCase("Location: ui/\r\n");
        assertThat(send("GET /ui/icon.svg", "", "Sec-Fetch-Site: cross-site"))
                .startsWith("HTTP/1.1 200 ")
                .contains("default-src 'none'");
        assertThat(send("GET /ui/api/locks", "", "Origin: https://evil.example"))
                .startsWith("HTTP/1.1 403 ");
        assertThat(send("GET /ui/api/locks", "", "Host: evil.example")).startsWith("HTTP/1.1 403 ");
        assertThat(send("GET /ui/icon.svg", "", "Host: evil.example")).startsWith("HTTP/1.1 403 ");
    }

    @Test
    void aNodeThatKeepsObservingNeedsNoViewer() {
        keepsObserving = true;
        start(1, open(UiSettings.Mode.READ));

        assertThat(send("GET /ui/api/timeline", "")).contains("\"keepsObserving\":true", "\"kind\":\"started\"");
    }

    @Test
    void httpClientsInADeadlockAreShownAsFarAsTheyHaveNames() {
        start(1, open(UiSettings.Mode.READ));
        for (String claim : List.of("a ann", "b bob", "b ann", "a bob", "c", "d", "d", "c")) {
            String[] words = claim.split(" ", -1);
            String body = "{\"ttl\":\"10m\"" + (words.length == 1 ? "}" : ",\"holder\":\"" + words[1] + "\"}");
            assertThat(send("POST /v1/locks/" + words[0] + "/ticket", body, "Content-Type: application/json"))
                    .startsWith("HTTP/1.1 20");
        }

        assertThat(await("blocking", "\"cycles\":1,\"selfWaits\":1,"))
                .contains("{\"client\":\"http 127.0.0.1\",\"lockCount\":2,\"locks\":[\"c\",\"d\"]}");
    }

    @Test
    void aUserSeesWhatTheCurrentRulesAllow() throws IOException {
        start(1, withRules(UiSettings.Mode.READ));
        await("status", "\"complete\":true", as("root"));
        acquire("ann/secret", as("ann"));
        String token = acquire("bob/1", as("bob"));
        assertThat(await("locks", "\"locks\":2", as("root"))).contains("ann/secret", "\"restricted\":false");

        assertThat(send("GET /ui/api/locks", "")).startsWith("HTTP/1.1 401 ").contains("login-required");
        assertThat(send("GET /ui/api/locks", "", as("unknown"))).startsWith("HTTP/1.1 401 ");
        assertThat(send("GET /ui/api/locks", "", as("eve"))).startsWith("HTTP/1.1 403 ");
        assertThat(send("GET /ui/api/lock?name=ann/secret", "", as("bob"))).startsWith("HTTP/1.1 403 ");
        for (String route : List.of("locks", "clients", "timeline")) {
            assertThat(send("GET /ui/api/" + route, "", as("bob")))
                    .contains("bob/1", "\"locks\":1", "\"user\":\"bob\",\"restricted\":true")
                    .doesNotContain("ann/", "ann!");
        }
        assertThat(send("GET /ui/api/locks", "", as("bob"))).contains("\"history\":null");
        assertThat(send("GET /ui/api/nodes", "", as("bob"))).contains("Only administrators", "\"items\":[]");
        assertThat(breakLock("bob/1", token, as("bob")))
                .startsWith("HTTP/1.1 403 ")
                .contains("read-only");

        Files.writeString(root.resolve("rules"), "allow bob inspect other\n");
        assertThat(await("locks", "\"total\":0", as("bob"))).doesNotContain("bob/1");
    }

    @Test
    void aBreakNeedsThePermissionAndTheTokenAndIsAudited() throws IOException {
        start(1, withRules(UiSettings.Mode.BREAK));
        String foreign = acquire("ann/open", as("ann"));
        String own = acquire("bob/1", as("bob"));
        assertThat(await("lock?name=ann/open", foreign, as("bob"))).contains("\"mayBreak\":false");
        assertThat(await("lock?name=bob/1", own, as("bob"))).contains("\"mayBreak\":true");

        assertThat(breakLock("bob/1", own, "Accept: */*")).startsWith("HTTP/1.1 401 ");
        assertThat(breakLock("ann/open", foreign, as("bob")))
                .startsWith("HTTP/1.1 403 ")
                .contains("verb=break");
        assertThat(breakLock("bob/1", foreign, as("bob"))).startsWith("HTTP/1.1 409 ");
        assertThat(breakLock("bob/1", own, as("bob"))).startsWith("HTTP/1.1 200 ");

        assertThat(send("GET /v1/locks/bob/1", "", as("bob"))).contains("\"free\":true");
        assertThat(send("GET /v1/locks/ann/open", "", as("bob"))).contains("\"free\":false");
        stop();
        assertThat(Files.readAllLines(root.resolve("audit.log")))
                .anySatisfy(line -> assertThat(line).contains("\"bob\"", "bob/1", "stuck", "\"done\""));
    }

    @Test
    void aFollowerForwardsAndShowsTheLossOfTheMajority() throws IOException {
        TestCluster cluster = start(3, withRules(UiSettings.Mode.READ));
        acquire("ann/secret", as("ann"));
        acquire("bob/1", as("bob"));

        assertThat(await("locks", "bob/1", as("bob")))
                .contains("default-src 'none'")
                .doesNotContain("ann/");
        Await.until(
                Await.EVENTUALLY,
                "both followers report their figures",
                () -> FOLLOWER.matcher(send("GET /ui/api/nodes", "", as("root")))
                                .results()
                                .count()
                        == 2);
        int viewed = IntStream.range(0, 3)
                .filter(node -> cluster.address(node).httpPort() == port)
                .sum();
        cluster.stop((viewed + 1) % 3);
        Await.until(Await.EVENTUALLY, "the page shows the three roles", () -> {
            String nodes = send("GET /ui/api/nodes", "", as("root"));
            return Stream.of("leader", "follower", "unreachable")
                    .allMatch(role -> nodes.contains("\"role\":\"" + role + "\""));
        });

        cluster.stop((viewed + 2) % 3);
        await("nodes", "\"role\":\"no-leader\"", as("root"));
        assertThat(await("status", "responding=1 members=3", as("bob")))
                .contains("\"state\":\"unavailable\"", "The cluster has no majority");
    }
}

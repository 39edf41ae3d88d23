package io.locker.server.remote;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.internal.tls.TlsContexts;
import io.locker.server.SecurityConfig;
import io.locker.server.TestNodes;
import io.locker.server.access.AccessFiles;
import io.locker.server.access.Principal;
import io.locker.server.access.TestTokens;
import io.locker.server.tls.ClientAuth;
import io.locker.server.tls.ReloadingTls;
import io.locker.server.tls.TlsFiles;
import io.locker.server.tls.TlsMaterial;
import io.locker.testkit.Await;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.Base64;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Followers with TLS and access control. The leader gives a forwarded caller its own rights, and no others. */
@Timeout(240)
@Tag("ci")
final class SecuredForwardingTest {
    private static final String NOBODY = "";

    @TempDir
    private Path folder;

    private final String token = TestTokens.random();
    private TestCertificateAuthority clients;
    private TestCertificateAuthority nodes;

    @BeforeEach
    void issue() {
        clients = new TestCertificateAuthority(folder, "clients");
        nodes = new TestCertificateAuthority(folder, "nodes");
        clients.issue("front", "front");
        clients.issue("bob", "bob");
        clients.issue("root", "root");
        nodes.issue("peer", "root");
        clients.write("rules", "allow ann acquire ann/*\nallow bob acquire bob/*\nallow root acquire *\n");
        clients.write("tokens", TestTokens.line(new Principal("ann"), token));
    }

    private SecurityConfig security(Optional<TlsFiles> peers) {
        return new SecurityConfig(
                Optional.of(new AccessFiles(folder.resolve("rules"), Optional.of(folder.resolve("tokens")))),
                Optional.of(clients.files("front", ClientAuth.WANT)),
                peers,
                Optional.empty(),
                TestNodes.exposure(false));
    }

    @Test
    void aCallerKeepsItsIdentityAtAFollower() throws Exception {
        SecurityConfig security = security(Optional.of(nodes.files("peer", ClientAuth.REQUIRE)));
        try (TestCluster cluster = TestCluster.start(folder, 2, node -> security)) {
            String bearer = "Authorization: Bearer " + token + "\r\n";
            String claim = "Locker-Forwarded-For: 127.0.0.1\r\nLocker-Client-Certificate: "
                    + Base64.getEncoder()
                            .encodeToString(material(clients, "root")
                                    .certificates()
                                    .get(0)
                                    .getEncoded())
                    + "\r\n";

            expect(200, cluster, (leader, follower) -> asUser(follower, NOBODY, bearer, "ann/1"));
            expect(403, cluster, (leader, follower) -> asUser(follower, NOBODY, bearer, "bob/1"));
            expect(200, cluster, (leader, follower) -> asUser(follower, "bob", "", "bob/1"));
            expect(403, cluster, (leader, follower) -> asUser(follower, "bob", "", "ann/1"));
            expect(401, cluster, (leader, follower) -> asUser(follower, NOBODY, "", "ann/1"));
            expect(401, cluster, (leader, follower) -> asUser(follower, NOBODY, claim, "ann/1"));
            expect(403, cluster, (leader, follower) -> asUser(leader, "bob", claim, "ann/1"));

            expect(200, cluster, (leader, follower) -> asNode(leader, claim));
            // The node's own name is root, which gives it no rights.
            expect(401, cluster, (leader, follower) -> asNode(leader, ""));
            String foreign = Base64.getEncoder()
                    .encodeToString(
                            material(nodes, "peer").certificates().get(0).getEncoded());
            String foreignClaim = "Locker-Client-Certificate: " + foreign + "\r\n";
            expect(401, cluster, (leader, follower) -> asNode(leader, foreignClaim));
            int port = cluster.address(0).httpPort();
            try (Socket plain = new Socket(InetAddress.getLoopbackAddress(), port)) {
                assertThat(get(plain, "", "a")).startsWith("HTTP/1.1 400").contains("This port requires TLS");
            }
        }
    }

    @Test
    void aFollowerThatCannotVerifyTheLeaderRedirects() {
        try (TestCluster cluster = TestCluster.start(folder, 2, node -> security(Optional.empty()))) {
            expect(307, cluster, (leader, follower) -> asUser(follower, "bob", "", "bob/1"));
        }
    }

    /** A request to one of the HTTP ports of the two nodes. */
    private interface Request {
        String send(int leader, int follower) throws IOException;
    }

    /** Repeats the request only if there is an election, or the nodes have exchanged roles meanwhile. */
    private static void expect(int status, TestCluster cluster, Request request) {
        String[] response = {""};
        Await.until(Duration.ofMinutes(1), "one node leads throughout a request", () -> {
            int leader = cluster.leader();
            int leaderPort = cluster.address(leader).httpPort();
            int followerPort = cluster.address(1 - leader).httpPort();
            try {
                response[0] = request.send(leaderPort, followerPort);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            return !response[0].startsWith("HTTP/1.1 503") && cluster.leader() == leader;
        });
        assertThat(response[0]).startsWith("HTTP/1.1 " + status);
    }

    private String asUser(int port, String user, String headers, String lock) throws IOException {
        try (Socket socket = context(clients, user).getSocketFactory().createSocket("127.0.0.1", port)) {
            return get(socket, headers, lock);
        }
    }

    private String asNode(int port, String headers) throws IOException {
        try (Socket plain = new Socket(InetAddress.getLoopbackAddress(), port)) {
            plain.getOutputStream().write(1);
            try (Socket tls = context(nodes, "peer").getSocketFactory().createSocket(plain, "127.0.0.1", port, true)) {
                return get(tls, headers, "ann/1");
            }
        }
    }

    private static String get(Socket socket, String headers, String lock) throws IOException {
        String request = "GET /v1/locks/" + lock + " HTTP/1.1\r\nHost: a\r\nConnection: close\r\n" + headers + "\r\n";
        socket.getOutputStream().write(request.getBytes(StandardCharsets.UTF_8));
        return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }

    private static TlsMaterial material(TestCertificateAuthority authority, String name) {
        try (ReloadingTls tls = ReloadingTls.open(name, authority.files(name, ClientAuth.WANT), Duration.ofHours(1))) {
            return tls.each(material -> material).get();
        }
    }

    private static SSLContext context(TestCertificateAuthority authority, String user) {
        TlsMaterial own = material(authority, user.isEmpty() ? "front" : user);
        try {
            return TlsContexts.create(
                    user.isEmpty() ? null : TlsContexts.keyManagers(own.certificates(), own.key()),
                    TlsContexts.trustManagers(own.trusted()));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }
}

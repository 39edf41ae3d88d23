package io.locker.server.remote;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.server.LockerServer;
import io.locker.server.NodeAddress;
import io.locker.server.SecurityConfig;
import io.locker.server.TestNodes;
import io.locker.server.tls.ClientAuth;
import io.locker.server.tls.TlsFiles;
import io.locker.testkit.Await;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests real nodes that authenticate each other with mutual TLS. */
@Timeout(120)
@Tag("ci")
class SecuredPeersTest {
    @TempDir
    private Path folder;

    private final List<NodeAddress> addresses = List.of(TestCluster.freeAddress(), TestCluster.freeAddress());
    private final List<LockerServer> running = new ArrayList<>();

    private LockerServer start(int node, Optional<TlsFiles> peers) {
        SecurityConfig security = new SecurityConfig(
                Optional.empty(), Optional.empty(), peers, Optional.empty(), TestNodes.exposure(false));
        LockerServer server = TestNodes.start(
                TestNodes.member(folder.resolve("data-" + node), addresses.get(node), addresses), security);
        running.add(server);
        return server;
    }

    private LockerServer start(int node, TestCertificateAuthority authority) {
        authority.issue("node-" + node, "node-" + node);
        return start(node, Optional.of(authority.files("node-" + node, ClientAuth.REQUIRE)));
    }

    private boolean someoneServes() {
        return running.stream().anyMatch(server -> server.status().serves());
    }

    @AfterEach
    void stop() {
        running.forEach(LockerServer::close);
    }

    @Test
    void nodesOfOneCaFormAClusterAndSendNoPlaintext() throws IOException {
        TestCertificateAuthority authority = new TestCertificateAuthority(folder, "peers");
        start(0, authority);
        start(1, authority);

        Await.until("a node serves", this::someoneServes);

        try (Socket open =
                new Socket(InetAddress.getLoopbackAddress(), addresses.get(0).peerPort())) {
            OutputStream out = open.getOutputStream();
            out.write("\2\1in the open".getBytes(StandardCharsets.US_ASCII));
            out.flush();
            byte[] said = open.getInputStream().readAllBytes();
            // Expect a TLS alert, which begins with 21, or nothing, before the connection closes.
            assertThat(said.length == 0 || said[0] == 21).isTrue();
        }
    }

    @Test
    void aNodeWithAnUntrustedCertificateCannotJoin() {
        start(0, new TestCertificateAuthority(folder, "peers"));
        start(1, new TestCertificateAuthority(folder, "strangers"));

        Await.always(Duration.ofSeconds(4), "nobody has a majority", () -> !someoneServes());
    }

    @Test
    void aNodeWithoutTlsCannotJoin() {
        start(0, new TestCertificateAuthority(folder, "peers"));
        start(1, Optional.empty());

        Await.always(Duration.ofSeconds(4), "nobody has a majority", () -> !someoneServes());
    }

    @Test
    void aNodeWithTheCertificateOfAnotherHostIsNotTrusted() {
        TestCertificateAuthority authority = new TestCertificateAuthority(folder, "peers");
        start(0, authority);
        authority.issueFor("elsewhere", "elsewhere.example.org");
        start(1, Optional.of(authority.files("elsewhere", ClientAuth.REQUIRE)));

        Await.always(
                Duration.ofSeconds(4),
                "the certificate is not for this host",
                () -> running.stream()
                        .noneMatch(server -> server.status().serves()
                                && server.status()
                                        .log()
                                        .address()
                                        .equals(addresses.get(0).peer())));
    }

    @Test
    void certificatesAreReplacedWhileNodesRun() {
        TestCertificateAuthority first = new TestCertificateAuthority(folder, "peers");
        start(0, first);
        start(1, first);
        Await.until("a node serves", this::someoneServes);

        // Replace the files with those of another CA, which new connections then use.
        TestCertificateAuthority second = new TestCertificateAuthority(folder, "peers");
        second.issue("node-0", "node-0");
        second.issue("node-1", "node-1");
        Await.letPass(Duration.ofSeconds(4));
        Await.until("a node serves still", this::someoneServes);

        running.remove(1).close();
        start(1, second);
        Await.until("a node serves again", this::someoneServes);
    }
}

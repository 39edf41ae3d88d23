package io.locker.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.api.BackendUnavailableException;
import io.locker.server.access.AccessFiles;
import io.locker.server.remote.TestCertificateAuthority;
import io.locker.server.remote.TestCluster;
import io.locker.server.tls.ClientAuth;
import io.locker.server.tls.TlsFiles;
import io.locker.testkit.Await;
import io.locker.testsupport.server.TestCertificate;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests checking the settings without starting a node. */
@Tag("ci")
final class SettingsCheckTest {
    @TempDir
    private Path root;

    private void check(TestCertificateAuthority authority, String audit) {
        LockerServer.check(
                TestNodes.alone(root.resolve("data"), TestCluster.freeAddress()),
                new SecurityConfig(
                        Optional.of(new AccessFiles(root.resolve("rules"), Optional.empty())),
                        Optional.of(authority.files("node", ClientAuth.NONE)),
                        Optional.empty(),
                        Optional.of(root.resolve(audit)),
                        TestNodes.exposure(false)));
    }

    @Test
    void findsEachBadFileAndWritesNothing() {
        TestCertificateAuthority authority = new TestCertificateAuthority(root, "root");
        authority.issueExpired("node", "node");
        authority.write("rules", "allow ann fly *\n");
        assertThatThrownBy(() -> check(authority, "audit")).hasMessageContaining("has expired or is not yet valid");

        authority.issue("node", "node");
        assertThatThrownBy(() -> check(authority, "audit")).hasMessageContaining("fly");

        authority.write("rules", "allow ann acquire *\n");
        assertThatThrownBy(() -> check(authority, "missing/audit")).hasMessageContaining("audit file");

        check(authority, "audit");
        assertThat(root.resolve("data")).doesNotExist();
        assertThat(root.resolve("audit")).doesNotExist();
    }

    private void checkPeer(TlsFiles peers) {
        LockerServer.check(
                TestNodes.alone(root.resolve("data"), TestCluster.freeAddress()),
                new SecurityConfig(
                        Optional.empty(),
                        Optional.empty(),
                        Optional.of(peers),
                        Optional.empty(),
                        TestNodes.exposure(false)));
    }

    @Test
    void refusesAPeerCertificateThatOtherNodesWouldReject() throws IOException {
        TestCertificateAuthority authority = new TestCertificateAuthority(root, "root");
        authority.issue("node", "node");
        TlsFiles right = authority.files("node", ClientAuth.REQUIRE);
        checkPeer(right);

        TestCertificate other = TestCertificate.make(Files.createDirectory(root.resolve("other")), "san=ip:127.0.0.2");
        Optional<Path> otherCa = Optional.of(other.certificate());
        assertThatThrownBy(() -> checkPeer(new TlsFiles(other.certificate(), other.key(), otherCa, ClientAuth.REQUIRE)))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("host=127.0.0.1 names=[127.0.0.2]");
        assertThatThrownBy(
                        () -> checkPeer(new TlsFiles(right.certificates(), right.key(), otherCa, ClientAuth.REQUIRE)))
                .hasMessageContaining("peer-ca");
    }

    private static void assertBothRefuse(ServerConfig config, String reason) {
        assertThatThrownBy(() -> LockerServer.check(config, TestNodes.unprotected()))
                .hasMessageContaining(reason);
        assertThatThrownBy(() -> TestNodes.start(config).close()).hasMessageContaining(reason);
    }

    private static boolean passesCheck(ServerConfig config) {
        try {
            LockerServer.check(config, TestNodes.unprotected());
            return true;
        } catch (BackendUnavailableException portInUse) {
            return false;
        }
    }

    @Test
    void refusesTheDataAndPortsThatAStartRefuses() throws IOException {
        NodeAddress address = TestCluster.freeAddress();
        ServerConfig config = TestNodes.alone(root.resolve("data"), address);
        try (ServerSocket taken = new ServerSocket(address.httpPort(), 1, InetAddress.getLoopbackAddress())) {
            assertBothRefuse(config, "address=127.0.0.1:" + taken.getLocalPort());
        }
        assertBothRefuse(TestNodes.alone(Files.createFile(root.resolve("file")), address), "cannot be used");

        try (LockerServer running = TestNodes.start(config)) {
            Await.until(Await.EVENTUALLY, "the node is ready", running.ready()::isDone);
            LockerServer.check(config, TestNodes.unprotected());
        }
        Await.until("the stopped node has released its ports", () -> passesCheck(config));

        assertBothRefuse(TestNodes.alone(config.data(), TestCluster.freeAddress()), "belongs to another node");
        Files.createFile(config.data().resolve("restoring"));
        assertBothRefuse(config, "unfinished restore");
    }
}

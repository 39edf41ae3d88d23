package io.locker.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.server.access.AccessFiles;
import io.locker.server.remote.TestCertificateAuthority;
import io.locker.server.remote.TestCluster;
import io.locker.server.tls.ClientAuth;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests checking the settings without starting a node. */
final class SettingsCheckTest {
    @TempDir
    private Path root;

    private void check(TestCertificateAuthority authority, String audit) {
        LockerServer.check(
                ServerConfig.alone(root.resolve("data"), TestCluster.freeAddress()),
                new SecurityConfig(
                        Optional.of(new AccessFiles(root.resolve("rules"), Optional.empty())),
                        Optional.of(authority.files("node", ClientAuth.NONE)),
                        Optional.empty(),
                        Optional.of(root.resolve(audit)),
                        false));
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
}

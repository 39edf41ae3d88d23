package io.locker.server.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.server.remote.TestCertificateAuthority;
import io.locker.testkit.Await;
import io.netty.pkitesting.CertificateBuilder.Algorithm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.Supplier;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("ci")
class ReloadingTlsTest {
    private static final Duration EVERY = Duration.ofMillis(20);

    @TempDir
    private Path folder;

    private TestCertificateAuthority authority;

    @BeforeEach
    void make() {
        authority = new TestCertificateAuthority(folder, "root");
        authority.issue("node", "one");
    }

    private ReloadingTls open() {
        return ReloadingTls.open("test", authority.files("node", ClientAuth.REQUIRE), EVERY);
    }

    private static String subject(TlsMaterial material) {
        return material.certificates().get(0).getSubjectX500Principal().getName();
    }

    private void refused(String part) {
        assertThatThrownBy(this::open)
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(part);
    }

    @Test
    void derivedValuesAreRecreatedWhenTheFilesChange() {
        try (ReloadingTls tls = open()) {
            Supplier<String> subject = tls.each(ReloadingTlsTest::subject);
            assertThat(subject.get()).isEqualTo("CN=one");

            authority.issue("node", "two");

            Await.until("the files are read", () -> subject.get().equals("CN=two"));
        }
    }

    @Test
    void invalidFilesLeaveThePreviousConfigurationInPlace() throws IOException {
        try (ReloadingTls tls = open()) {
            Supplier<String> subject = tls.each(ReloadingTlsTest::subject);

            authority.issueExpired("node", "expired");
            Await.always(
                    Duration.ofMillis(200),
                    "the old one is there",
                    () -> subject.get().equals("CN=one"));
            authority.write("node.crt", "half a certif");
            Await.always(
                    Duration.ofMillis(200),
                    "the old one is there",
                    () -> subject.get().equals("CN=one"));
            Files.delete(authority.key("node"));
            Await.always(
                    Duration.ofMillis(200),
                    "the old one is there",
                    () -> subject.get().equals("CN=one"));

            authority.issue("node", "two");
            Await.until("the files are read", () -> subject.get().equals("CN=two"));
        }
    }

    @Test
    void filesThatDoNotBelongTogetherAreRefused() throws IOException {
        String key = Files.readString(authority.key("node"));
        authority.issue("node", "two");
        authority.write("node.key", key);

        refused("The key does not match the certificate.");
    }

    @Test
    void anExpiredCertificateIsRefused() {
        authority.issueExpired("node", "expired");

        refused("The certificate has expired or is not yet valid.");
    }

    @Test
    void aMissingFileIsNamedInTheError() throws IOException {
        Files.delete(authority.certificate("node"));

        refused("node.crt");
    }

    @Test
    void anEncryptedKeyIsRefusedWithARemedyAndNotPrinted() {
        authority.write(
                "node.key", "-----BEGIN ENCRYPTED PRIVATE KEY-----\nc2VjcmV0\n-----END ENCRYPTED PRIVATE KEY-----\n");

        assertThatThrownBy(this::open)
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("openssl pkcs8 -topk8")
                .hasMessageNotContaining("c2VjcmV0");
    }

    @Test
    void aDamagedKeyIsNotPrinted() {
        authority.write("node.key", "-----BEGIN PRIVATE KEY-----\nc2VjcmV0\n-----END PRIVATE KEY-----\n");

        assertThatThrownBy(this::open)
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("node.key")
                .hasMessageNotContaining("c2VjcmV0");
    }

    @Test
    void keysOfAllUsualKindsAreRead() {
        authority.issue("node", TestCertificateAuthority.builder().rsa2048());
        open().close();
        authority.issue("node", TestCertificateAuthority.builder().algorithm(Algorithm.ed25519));
        open().close();
        authority.issue("node", TestCertificateAuthority.builder().ecp256());
        open().close();
    }
}

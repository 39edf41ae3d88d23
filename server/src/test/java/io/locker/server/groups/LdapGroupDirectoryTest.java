package io.locker.server.groups;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.testkit.Await;
import io.locker.testkit.TestProcess;
import io.locker.testsupport.server.LdapLaunchConfig;
import io.locker.testsupport.server.Programs;
import io.locker.testsupport.server.TestCertificate;
import io.locker.testsupport.server.TestServer;
import io.locker.testsupport.server.TestServers;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HexFormat;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Groups from a real OpenLDAP. */
@Tag("ci")
class LdapGroupDirectoryTest {
    private static final Map<String, Set<String>> WRITERS = Map.of("writers", Set.of("ann", "bob"));
    private static final String ENTRIES = """
            dn: ou=all groups,dc=test
            objectClass: organizationalUnit

            dn: cn=writers,ou=all groups,dc=test
            objectClass: posixGroup
            gidNumber: 1
            memberUid: ann
            memberUid: bob

            dn: cn=twice,ou=all groups,dc=test
            objectClass: posixGroup
            gidNumber: 2

            dn: cn=twice,dc=test
            objectClass: posixGroup
            gidNumber: 3
            memberUid: carol

            dn: cn=locker,dc=test
            objectClass: person
            sn: locker
            userPassword: right
            """;

    @TempDir
    private Path folder;

    private static Map<String, Set<String>> members(String address, String... groups) throws IOException {
        return GroupDirectorySettings.parse(address, Set.of(groups)).directory().members(Set.of(groups));
    }

    private String login(String password) throws IOException {
        return "bindDn=cn=locker,dc=test&passwordFile="
                + Files.writeString(folder.resolve("password"), password + "\n");
    }

    private TestCertificate certificate(String directory, String names) throws IOException {
        return TestCertificate.make(Files.createDirectory(folder.resolve(directory)), names);
    }

    private static TestServer withTls(TestCertificate own, String scheme) throws IOException {
        // The GnuTLS in slapd does not read the form in which Java writes a key.
        String key = own.key() + "." + scheme;
        String openssl = Programs.need("openssl", "openssl").toString();
        TestProcess.command(openssl, "ec", "-in", own.key().toString(), "-out", key)
                .run()
                .requireSuccess();
        String settings = "security tls=1\nTLSCertificateFile " + own.certificate() + "\nTLSCertificateKeyFile " + key
                + "\naccess to * by users read by anonymous auth";
        return TestServers.own(new LdapLaunchConfig(settings, ENTRIES, scheme));
    }

    @Test
    void onlyAUniquePosixGroupBelowTheBaseCounts() throws IOException {
        try (TestServer ldap = TestServers.own(new LdapLaunchConfig("", ENTRIES, "ldap"))) {
            assertThat(members(ldap.url() + "/dc=test", "writers", "twice", "locker", "none", "w*"))
                    .isEqualTo(WRITERS);
            assertThat(members(ldap.url() + "/ou=all%20groups,dc=test", "twice"))
                    .isEqualTo(Map.of("twice", Set.of()));
            assertThatIOException().isThrownBy(() -> members(ldap.url() + "/ou=none,dc=test", "writers"));
        }
    }

    @Test
    void aLoginNeedsTheRightPassword() throws IOException {
        try (TestServer ldap = TestServers.own(new LdapLaunchConfig("require authc", ENTRIES, "ldap"))) {
            String address = ldap.url() + "/dc=test?";

            assertThat(members(address + login("right"), "writers")).isEqualTo(WRITERS);
            assertThatIOException()
                    .isThrownBy(() -> members(address + login("wrong"), "writers"))
                    .withMessageContaining("Invalid Credentials");
            assertThatIOException()
                    .isThrownBy(() -> members(address + login(""), "writers"))
                    .withMessageContaining("password must not be empty");
        }
    }

    @Test
    @Tag("slow")
    void startTlsTrustsOnlyTheAuthorityThatIsNamed() throws IOException {
        TestCertificate own = certificate("own", "san=ip:127.0.0.1");
        TestCertificate other = certificate("other", "san=ip:127.0.0.1");
        try (TestServer ldap = withTls(own, "ldap")) {
            String address = ldap.url() + "/dc=test?" + login("right") + "&ca=";

            assertThat(members(address + own.certificate(), "writers")).isEqualTo(WRITERS);
            assertThatThrownBy(() -> members(address + other.certificate(), "writers"))
                    .hasMessageContaining("PKIX");
        }
    }

    @Test
    @Tag("slow")
    void aCertificateOfAnotherHostOrAnUntrustedCaIsRefused() throws IOException {
        TestCertificate own = certificate("own", "san=ip:127.0.0.2");
        try (TestServer ldap = withTls(own, "ldap");
                TestServer ldaps = withTls(own, "ldaps")) {
            assertThatThrownBy(() -> members(ldap.url() + "/dc=test?ca=" + own.certificate(), "writers"))
                    .hasMessageContaining("does not match");
            assertThatThrownBy(() -> members(ldaps.url() + "/dc=test", "writers"))
                    .hasMessageContaining("PKIX");
        }
    }

    @Test
    @Tag("slow")
    void aStalledHandshakeTimesOut() throws Exception {
        Path ca = certificate("own", "san=ip:127.0.0.1").certificate();
        try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            FutureTask<?> lookUp = new FutureTask<>(
                    () -> members("ldap://127.0.0.1:" + silent.getLocalPort() + "/dc=test?ca=" + ca, "writers"));
            new Thread(lookUp).start();
            try (Socket connection = silent.accept()) {
                assertThat(connection.getInputStream().read()).isNotNegative();
                byte[] startTlsAccepted = HexFormat.of().parseHex("300c02010178070a010004000400");
                connection.getOutputStream().write(startTlsAccepted);

                assertThatThrownBy(() -> Await.get(lookUp, Duration.ofMinutes(1)))
                        .hasCauseInstanceOf(IOException.class);
            }
        }
    }
}

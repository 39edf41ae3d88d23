package io.locker.rabbitmq;

import static io.locker.api.AcquireOptions.within;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.Locker;
import io.locker.api.BackendUnavailableException;
import io.locker.api.Hold;
import io.locker.api.NotPermittedException;
import io.locker.api.OutcomeUnknownException;
import io.locker.spi.LogBackend;
import io.locker.testkit.Await;
import io.locker.testkit.Examination;
import io.locker.testsupport.outage.NamedHost;
import io.locker.testsupport.outage.ProxiedAddress;
import io.locker.testsupport.server.FaultProxy;
import io.locker.testsupport.server.FaultProxy.Direction;
import io.locker.testsupport.server.RabbitLaunchConfig;
import io.locker.testsupport.server.TestCertificate;
import io.locker.testsupport.server.TestServer;
import io.locker.testsupport.server.TestServers;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests encrypted connections, and users with minimal permissions. */
@Tag("ci")
final class RabbitSecurityTest {
    static final String PASSWORD = "for-this-test";

    @TempDir
    static Path folder;

    private static TestServer server;
    private static int tlsPort;
    private static Path trusted;
    private static Path key;

    @BeforeAll
    static void startServer() throws Exception {
        TestCertificate right = TestCertificate.make(folder, NamedHost.CERTIFIED);
        trusted = right.certificate();
        key = right.key();
        Files.writeString(folder.resolve("definitions.json"), definitions());
        tlsPort = TestServers.freePort();
        server = TestServers.own(RabbitLaunchConfig.PLAIN.with(
                "load_definitions = " + folder.resolve("definitions.json"),
                "listeners.ssl.1 = 127.0.0.1:" + tlsPort,
                "ssl_options.certfile = " + right.certificate(),
                "ssl_options.keyfile = " + right.key(),
                "ssl_options.verify = verify_none",
                "ssl_options.fail_if_no_peer_cert = false"));
    }

    @AfterAll
    static void endServer() {
        if (server != null) {
            server.close();
        }
    }

    static String definitions() throws GeneralSecurityException {
        return "{\"vhosts\":[{\"name\":\"/\"}],\"users\":[" + user("guest", "guest", "administrator") + ','
                + user("locker", PASSWORD, "") + ',' + user("reader", PASSWORD, "") + ','
                + user("creator", PASSWORD, "") + "],\"permissions\":["
                + permission("guest", ".*", ".*", ".*") + ','
                + permission("locker", "^locker$", "^amq\\\\.default$", "^locker$") + ','
                + permission("creator", ".*", "^$", "^$") + ','
                + permission("reader", "^$", "^$", "^locker$") + "]}";
    }

    private static String user(String name, String password, String tags) throws GeneralSecurityException {
        byte[] salt = {1, 2, 3, 4};
        MessageDigest digest = MessageDigest.getInstance("SHA-256");
        digest.update(salt);
        byte[] hash = digest.digest(password.getBytes(StandardCharsets.UTF_8));
        byte[] both = new byte[salt.length + hash.length];
        System.arraycopy(salt, 0, both, 0, salt.length);
        System.arraycopy(hash, 0, both, salt.length, hash.length);
        return "{\"name\":\"" + name + "\",\"password_hash\":\""
                + Base64.getEncoder().encodeToString(both)
                + "\",\"hashing_algorithm\":\"rabbit_password_hashing_sha256\",\"tags\":\"" + tags + "\"}";
    }

    private static String permission(String user, String configure, String write, String read) {
        return "{\"user\":\"" + user + "\",\"vhost\":\"/\",\"configure\":\"" + configure + "\",\"write\":\"" + write
                + "\",\"read\":\"" + read + "\"}";
    }

    private static String as(String user, String stream) {
        return "rabbitmq://" + user + ":" + PASSWORD + "@127.0.0.1:" + server.port() + "/?stream=" + stream;
    }

    private static String secure(String stream, Path ca) {
        return "rabbitmqs://guest:guest@127.0.0.1:" + tlsPort + "/?stream=" + stream + "&ca=" + ca;
    }

    private static void takesALock(String uri) throws InterruptedException {
        try (Locker locker = Locker.open(uri);
                Hold hold = locker.lock("orders/42").acquire(within(Await.SOON))) {
            assertThat(hold.isValid()).isTrue();
        }
    }

    @Test
    void locksAreTakenOverTls() throws Exception {
        takesALock(secure("over-tls", trusted));
    }

    @Test
    @Tag("slow")
    void aRunningClientPicksUpARenewedCertificateFile(@TempDir Path own) throws Exception {
        Path ca = Files.copy(trusted, own.resolve("trusted.pem"));
        try (FaultProxy proxy = new FaultProxy(tlsPort);
                Locker locker = Locker.open(secure("renewed", ca).replace(":" + tlsPort, ":" + proxy.port()) + "&cert="
                        + trusted + "&key=" + key)) {
            Files.copy(
                    TestCertificate.make(own, "san=ip:127.0.0.1").certificate(),
                    ca,
                    StandardCopyOption.REPLACE_EXISTING);
            proxy.cut();
            assertThat(responds(locker)).isFalse();

            Files.copy(trusted, ca, StandardCopyOption.REPLACE_EXISTING);
            Await.until("the client reconnects", () -> responds(locker));
        }
    }

    private static boolean responds(Locker locker) {
        try {
            return locker.lock("orders/42").inspect().isFree();
        } catch (BackendUnavailableException e) {
            return false;
        }
    }

    /** The kernel accepts connections for a frozen node, as it does for this socket. */
    @Test
    @Tag("slow")
    void aFrozenNodeLeavesTimeForTheHandshakeOfTheNext() throws Exception {
        try (ServerSocket frozen = new ServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
            takesALock(secure("behind-frozen", trusted).replace("@", "@127.0.0.1:" + frozen.getLocalPort() + ","));
        }
    }

    @Test
    void anUntrustedCertificateIsRefused() throws Exception {
        Path other = TestCertificate.make(Files.createDirectory(folder.resolve("other")), "san=ip:127.0.0.1")
                .certificate();

        for (String uri : List.of(secure("untrusted", other), "rabbitmqs://127.0.0.1:" + tlsPort + "/")) {
            assertThatThrownBy(() -> Locker.open(uri))
                    .isInstanceOf(BackendUnavailableException.class)
                    .hasMessageStartingWith("RabbitMQ cannot be reached.");
        }
    }

    /** The entry exceeds the sockets' buffers, so the write itself blocks. */
    @Test
    @Tag("slow")
    void aWriteEndsInTimeWhenTheBrokerStopsReadingTls() {
        Duration timeout = Duration.ofSeconds(5);
        try (ProxiedAddress proxied = ProxiedAddress.of(secure("stalled", trusted), tlsPort);
                LogBackend log = RabbitTestStream.open(proxied.address(), timeout)) {
            log.append("before");
            proxied.proxy().block(Direction.REQUESTS);
            String entry = "x".repeat(40_000_000);
            long began = System.nanoTime();

            assertThatThrownBy(() -> log.append(entry)).isInstanceOf(OutcomeUnknownException.class);

            Await.inTime(began, timeout.multipliedBy(2), "the append fails");
            proxied.proxy().thaw();
            assertThat(log.append("after")).isPositive();
        }
    }

    @Test
    void aCertificateOfAnotherHostIsRefused() {
        String uri = secure("another-host", trusted).replace("127.0.0.1", "localhost");

        assertThatThrownBy(() -> Locker.open(uri))
                .isInstanceOf(BackendUnavailableException.class)
                .hasMessageContaining("localhost");
    }

    @Test
    void aMissingCaFileIsNamedWithItsParameter() {
        assertThatThrownBy(() -> Locker.open("rabbitmqs://127.0.0.1:1/?ca=/no/such/file.pem"))
                .isInstanceOf(BackendUnavailableException.class)
                .hasMessageContainingAll("file=/no/such/file.pem", "ca=/no/such/file.pem");
    }

    @Test
    void aBrokerWithoutTlsIsRefused() {
        assertThatThrownBy(() -> Locker.open("rabbitmqs://127.0.0.1:" + server.port() + "/"))
                .isInstanceOf(BackendUnavailableException.class)
                .hasMessageStartingWith("RabbitMQ cannot be reached.");
    }

    @Test
    void aUserWithThePermissionsThatAreDocumentedTakesLocks() throws Exception {
        takesALock(as("locker", "locker"));
    }

    @Test
    void aMissingPermissionToCreateTheStreamIsReported() {
        assertThatThrownBy(() -> Locker.open(as("locker", "other")))
                .isInstanceOf(NotPermittedException.class)
                .hasMessageStartingWith(
                        "The stream does not exist, and this RabbitMQ user may not create it. user=locker");
    }

    @Test
    void aMissingPermissionToWriteIsReported() throws Exception {
        takesALock(as("locker", "locker"));

        assertThatThrownBy(() -> Locker.open(as("reader", "locker")))
                .isInstanceOf(NotPermittedException.class)
                .hasMessageStartingWith("This RabbitMQ user lacks a permission. user=reader");
    }

    @Test
    @Tag("slow")
    void tlsVerifiesTheHostNameAtEachOfItsAddresses() throws Exception {
        NamedHost.assertVerifiesName(folder, secure("named", trusted));
    }

    @Test
    void doctorFindsMissingPermissionsBeforeTheFirstUse() {
        assertThat(Examination.of(new RabbitBackendProvider(), as("creator", "unused"))
                        .findings())
                .satisfiesExactly(
                        read -> assertThat(read).matches("RIGHTS PROGRESS .*queue 'unused'.*"),
                        write -> assertThat(write).matches("RIGHTS PROGRESS .*exchange 'amq.default'.*"));
    }

    @Test
    void doctorSaysThatAConnectionIsEncrypted() {
        assertThat(Examination.of(new RabbitBackendProvider(), secure("unused", trusted))
                        .results())
                .anyMatch(result -> result.detail().endsWith(" encrypted=true"));
    }
}

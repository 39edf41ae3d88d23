package io.locker.mongodb;

import static io.locker.api.AcquireOptions.within;
import static io.locker.testsupport.Failures.REFUSED_LOGIN;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.Locker;
import io.locker.api.BackendUnavailableException;
import io.locker.api.Hold;
import io.locker.api.LockException;
import io.locker.internal.failure.RetryPolicy;
import io.locker.spi.BackendProvider.OpenRequest;
import io.locker.spi.BackendUri;
import io.locker.spi.Check;
import io.locker.spi.Checkup.Status;
import io.locker.spi.StoreBackend;
import io.locker.spi.TimeSource;
import io.locker.spi.VersionedStore;
import io.locker.testkit.Await;
import io.locker.testkit.Examination;
import io.locker.testsupport.server.FaultProxy;
import io.locker.testsupport.server.TestCertificate;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.assertj.core.api.AbstractThrowableAssert;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A server with users and TLS. */
@Tag("ci")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class MongoSecurityTest {
    private static final Duration TIMEOUT = MongoTestStore.TIMEOUT;

    private TestCertificate certificate;

    @AutoClose
    private MongoSecuredServer server;

    @BeforeAll
    void start(@TempDir Path folder) throws IOException {
        certificate = TestCertificate.make(folder, "san=ip:127.0.0.1");
        Path both = Files.writeString(
                folder.resolve("server.pem"),
                Files.readString(certificate.certificate()) + Files.readString(certificate.key()));
        server = new MongoSecuredServer(
                folder,
                "--tlsMode=allowTLS",
                "--tlsCertificateKeyFile=" + both,
                "--tlsCAFile=" + certificate.certificate(),
                "--tlsAllowConnectionsWithoutCertificates");
    }

    private String login(String user, List<String> privileges) {
        return server.addUser(user, privileges).replace("@", ":" + MongoSecuredServer.PASSWORD + "@");
    }

    private String loginWithout(String privilege) {
        return login(
                "no-" + privilege,
                MongoSecuredServer.PRIVILEGES.stream()
                        .filter(each -> !each.equals(privilege))
                        .toList());
    }

    @Test
    void theDocumentedPrivilegesSufficeOverTls() throws Exception {
        String address = login("least", MongoSecuredServer.PRIVILEGES) + "?ca=" + certificate.certificate();

        MongoTestStore.takeTurns(address);

        Examination examination = Examination.of(new MongoBackendProvider(), address);
        assertThat(examination.findings()).isEmpty();
        assertThat(examination.checks(Status.SOUND)).contains(Check.RIGHTS, Check.WAKE_UPS, Check.CERTIFICATE);
        assertThat(examination.checks(Status.NOT_CHECKED)).contains(Check.DURABILITY);
    }

    @Test
    void theStandardOptionsNameTheFilesForTls(@TempDir Path folder) throws Exception {
        Path both = Files.writeString(
                folder.resolve("client.pem"),
                Files.readString(certificate.certificate()) + Files.readString(certificate.key()));
        String address = login("standard", MongoSecuredServer.PRIVILEGES) + "?tls=true&tlsCAFile="
                + certificate.certificate() + "&tlsCertificateKeyFile=" + both;

        MongoTestStore.takeTurns(address);
        assertRefused(address + ".missing", "A TLS file cannot be read");
    }

    @ParameterizedTest
    @ValueSource(strings = {"find", "insert", "update", "remove", "listIndexes"})
    void aMissingPrivilegeIsReportedOnOpening(String privilege) {
        assertRefused(loginWithout(privilege), "with the privileges").isNot(REFUSED_LOGIN);
    }

    @Test
    void withoutAChangeStreamWaitersPoll() throws Exception {
        MongoTestStore.takeTurns(loginWithout("changeStream"));
    }

    @Test
    void aUserWhoMayOnlyReadCanInspectLocks() throws Exception {
        OpenRequest reader = MongoTestStore.request(login("reader", List.of("find", "listIndexes")), TIMEOUT);
        try (Locker writer = Locker.open(login("writer", MongoSecuredServer.PRIVILEGES), MongoTestStore.PATIENT);
                Hold hold = writer.lock("seen").acquire(within(Await.SOON));
                Locker tool = Locker.using(new MongoBackendProvider().openExisting(reader), MongoTestStore.PATIENT)) {
            assertThat(tool.lock("seen").inspect().holders())
                    .singleElement()
                    .satisfies(holder -> assertThat(holder.token()).isEqualTo(hold.token()));
        }
    }

    @Test
    void aWrongOrMissingLoginIsRefused() {
        assertRefused("mongodb://nobody:secret@127.0.0.1:" + server.port(), "refused the login")
                .is(REFUSED_LOGIN);
        assertRefused("mongodb://127.0.0.1:" + server.port(), "log in as a user")
                .is(REFUSED_LOGIN);
    }

    /** The driver keeps trying until the timeout, and on a busy machine no handshake may have ended by then. */
    @Test
    void anUntrustedCertificateIsAPermanentFailure() {
        Await.until("the client reports the certificate", () -> {
            try (StoreBackend opened =
                    MongoTestStore.open("mongodb://127.0.0.1:" + server.port() + "/?tls=true", Duration.ofSeconds(2))) {
                throw new AssertionError("The client trusted the certificate. backend=" + opened);
            } catch (BackendUnavailableException e) {
                return !e.mayPass() && String.valueOf(e.getMessage()).contains("certif");
            }
        });
    }

    @Test
    void aRunningClientFollowsARotatedPassword() {
        AtomicReference<String> password = new AtomicReference<>(MongoSecuredServer.PASSWORD);
        String direct = server.addUser("rotated", MongoSecuredServer.PRIVILEGES);
        try (FaultProxy proxy = new FaultProxy(server.port())) {
            BackendUri uri = BackendUri.parse(direct.replace(":" + server.port(), ":" + proxy.port()));
            OpenRequest request = new OpenRequest(uri, TIMEOUT, TimeSource.system(), password::get);
            try (VersionedStore store = MongoBackendProvider.store(request, false)) {
                server.changePassword("rotated", "another");
                password.set("another");
                proxy.reset();

                assertThat(store.get("lmissing", TIMEOUT)).isEmpty();
            }
        }
    }

    private static AbstractThrowableAssert<?, ? extends Throwable> assertRefused(String address, String reason) {
        return assertThatThrownBy(() -> MongoTestStore.open(address, TIMEOUT))
                .hasMessageContaining(reason)
                .hasMessageNotContaining(MongoSecuredServer.PASSWORD)
                .hasMessageNotContaining("$db")
                .isInstanceOfSatisfying(
                        LockException.class,
                        e -> assertThat(RetryPolicy.isRefusal(e)).isTrue());
    }
}

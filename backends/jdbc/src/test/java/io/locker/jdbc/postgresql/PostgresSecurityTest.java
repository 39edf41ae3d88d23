package io.locker.jdbc.postgresql;

import static io.locker.testsupport.Failures.REFUSED_LOGIN;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import io.locker.Locker;
import io.locker.api.BackendUnavailableException;
import io.locker.api.Hold;
import io.locker.api.LockException;
import io.locker.api.NotPermittedException;
import io.locker.spi.StoreBackend;
import io.locker.testkit.Await;
import io.locker.testsupport.outage.NamedHost;
import io.locker.testsupport.server.FaultProxy;
import io.locker.testsupport.server.PostgresLaunchConfig;
import io.locker.testsupport.server.TestCertificate;
import io.locker.testsupport.server.TestServer;
import io.locker.testsupport.server.TestServers;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests authentication and TLS, and their error messages. */
@Tag("ci")
final class PostgresSecurityTest {
    private static final String SECRET = "s3cr3t";

    private final TestServer server = TestServers.own(PostgresLaunchConfig.PLAIN);
    private final PostgresTestSchema testSchema = PostgresTestSchema.on(server);

    @TempDir
    private Path folder;

    @AfterEach
    void stopTheServer() {
        server.close();
    }

    private static void assertFails(String address, Class<? extends LockException> how, String sentence) {
        assertThatThrownBy(() -> Locker.open(address))
                .isInstanceOf(how)
                .hasMessageStartingWith(sentence)
                .satisfies(e -> assertThat(stackOf(e)).doesNotContain(SECRET));
    }

    private static String stackOf(Throwable e) {
        StringWriter text = new StringWriter();
        e.printStackTrace(new PrintWriter(text));
        return text.toString();
    }

    /** The server asks a user for a password. */
    @Nested
    class Passwords {

        @BeforeEach
        void askForOne() throws Exception {
            Path rules = server.directory().resolve("data/pg_hba.conf");
            Files.writeString(rules, "host all me 127.0.0.1/32 scram-sha-256\n" + Files.readString(rules));
            testSchema.run(
                    "create role me login password 'right'",
                    "grant create on database postgres to me",
                    "select pg_reload_conf()");
        }

        @Test
        void aWrongPasswordIsRefusedAndNotPrinted() {
            String wrong = testSchema.address().replace("postgres@", "me:" + SECRET + "@");
            Await.until(
                    "the server asks",
                    () -> testSchema
                            .queryColumn("select count(*) from pg_hba_file_rules"
                                    + " where user_name = '{me}' and auth_method = 'scram-sha-256'")
                            .equals(List.of("1")));

            assertThatThrownBy(() -> Locker.open(wrong)).is(REFUSED_LOGIN);
            assertThatThrownBy(() -> Locker.open(wrong.replace(":" + SECRET, "")))
                    .isInstanceOf(BackendUnavailableException.class)
                    .is(REFUSED_LOGIN);
            assertFails(wrong, NotPermittedException.class, "The PostgreSQL server denied access;");
            assertFails(
                    testSchema.address("password=" + SECRET).replace("postgres@", "me@"),
                    NotPermittedException.class,
                    "The PostgreSQL server denied access;");
        }

        @Test
        void aPasswordFileIsReadAgainAtEachConnect() throws Exception {
            Path file = Files.writeString(folder.resolve("password"), "right\n");
            try (StoreBackend store = PostgresTestSchema.open(
                    testSchema.address("passwordFile=" + file).replace("postgres@", "me@"), Await.SOON)) {
                Files.writeString(file, "rotated\n");
                testSchema.run(
                        "alter role me password 'rotated'",
                        "select pg_terminate_backend(pid, 10000) from pg_stat_activity where usename = 'me'");

                assertThat(store.names("", "", 1)).isEmpty();
            }
        }

        @Test
        void aSuppliedPasswordReplacesTheOneInTheAddress() throws Exception {
            String address = testSchema.address().replace("postgres@", "me:expired@");
            try (Locker locker = Locker.open(address, PostgresTestSchema.PATIENT, () -> "right");
                    Hold hold = locker.lock("orders/42").acquire()) {
                assertThat(hold.isValid()).isTrue();
            }
        }

        @Test
        void theCorrectPasswordIsAccepted() throws Exception {
            try (Locker locker = Locker.open(testSchema.address().replace("postgres@", "me:right@"));
                    Hold hold = locker.lock("orders/42").acquire()) {
                assertThat(hold.isValid()).isTrue();
            }
        }
    }

    /** The TLS parameters of the address reach the driver. */
    @Nested
    class Tls {
        private String verifying() {
            return testSchema.address("sslmode=verify-full", "sslrootcert=" + folder.resolve("server.crt"));
        }

        @Test
        void locksAreTakenOverTls() throws Exception {
            certify("san=ip:127.0.0.1");
            try (Locker alice = Locker.open(verifying(), PostgresTestSchema.PATIENT);
                    Locker bob = Locker.open(verifying(), PostgresTestSchema.PATIENT)) {
                Hold hold = alice.lock("orders/42").acquire();
                CompletableFuture<Hold> turn = bob.lock("orders/42").acquireAsync();
                Await.until(
                        "bob waits",
                        () -> alice.lock("orders/42").inspect().waiters().size() == 1);
                assertThat(testSchema.queryColumn(
                                "select distinct ssl from pg_stat_ssl join pg_stat_activity using (pid)"
                                        + " where application_name = 'locker'"))
                        .containsExactly("t");
                hold.release();

                Await.get(turn).release();
            }
        }

        /** Closing a TLS socket can wait for the peer, which would double the timeout. */
        @Test
        void aHeartbeatTimesOutOnceAndReconnectsWithARenewedCertificate() throws Exception {
            certify("san=ip:127.0.0.1");
            try (FaultProxy proxy = new FaultProxy(server.port());
                    StoreBackend store = PostgresTestSchema.open(
                            verifying().replace(":" + server.port() + "/", ":" + proxy.port() + "/"), Await.SOON)) {
                certify("san=ip:127.0.0.1");
                proxy.dropSilently();
                long start = System.nanoTime();

                assertThatThrownBy(() -> store.sessions().beat("unknown", Duration.ofSeconds(3)))
                        .isInstanceOf(BackendUnavailableException.class);

                Await.inTime(start, Duration.ofMillis(5_500), "the heartbeat's timeout");
                assertThat(store.sessions().beat("unknown")).isFalse();
            }
        }

        @Test
        void aCertificateOfAnotherHostIsRefused() throws Exception {
            certify("san=ip:127.0.0.2");

            assertFails(verifying(), BackendUnavailableException.class, "Could not connect to the PostgreSQL server");
        }

        @Test
        void anUntrustedCertificateIsRefused() throws Exception {
            certify("san=ip:127.0.0.1");
            Files.copy(folder.resolve("server.crt"), folder.resolve("trusted"));
            certify("san=ip:127.0.0.1");

            for (String trust : List.of("sslmode=verify-full&sslrootcert=", "sslmode=require&sslrootcert=", "ca=")) {
                assertFails(
                        testSchema.address(trust + folder.resolve("trusted")),
                        BackendUnavailableException.class,
                        "Could not connect to the PostgreSQL server");
            }
        }

        @Test
        void trustsACertificateSavedWithAByteOrderMark() throws Exception {
            assumeFalse(Files.exists(Path.of(System.getProperty("user.home"), ".postgresql")));
            certify("san=ip:127.0.0.1");
            Path marked = Files.writeString(
                    folder.resolve("marked"), "\ufeff" + Files.readString(folder.resolve("server.crt")));

            try (StoreBackend store = PostgresTestSchema.open(testSchema.address("ca=" + marked), Await.SOON)) {
                assertThat(store.names("", "", 1)).isEmpty();
            }
        }

        @Test
        void sendsTheClientCertificate() throws Exception {
            testSchema.run("alter system set ssl_ca_file = 'server.crt'");
            certify("san=ip:127.0.0.1");
            Path certificate = folder.resolve("server.crt");
            String address = testSchema.address(
                    "ca=" + certificate, "cert=" + certificate, "key=" + folder.resolve("server.key"));

            try (StoreBackend store = PostgresTestSchema.open(address, Await.SOON)) {
                assertThat(store.names("", "", 1)).isEmpty();
                assertThat(testSchema.queryColumn(
                                "select distinct client_dn is not null from pg_stat_ssl join pg_stat_activity"
                                        + " using (pid) where application_name = 'locker'"))
                        .containsExactly("t");
            }
            assertThatThrownBy(() -> Locker.open(address + ".missing")).hasMessageContaining("no such file");
        }

        @Test
        void aServerWithoutTlsIsRefused() {
            assertFails(
                    testSchema.address("sslmode=require").replace("postgres@", "postgres:" + SECRET + "@"),
                    BackendUnavailableException.class,
                    "Could not connect to the PostgreSQL server");
        }

        @Test
        @Tag("slow")
        void tlsVerifiesTheHostNameAtEachOfItsAddresses() throws Exception {
            certify(NamedHost.CERTIFIED);

            NamedHost.assertVerifiesName(folder, testSchema.address("ca=" + folder.resolve("server.crt")));
        }

        /** Gives the server a key and a certificate. */
        private void certify(String names) throws Exception {
            TestCertificate made = TestCertificate.make(folder, names);
            give(made.certificate());
            give(made.key());
            testSchema.run("alter system set ssl = on", "select pg_reload_conf()");
            Await.until(
                    "the server speaks TLS",
                    () -> testSchema.queryColumn("show ssl").equals(List.of("on")));
        }

        /** The server writes the file itself, so that it is its owner. */
        private void give(Path file) throws Exception {
            String packed = Base64.getEncoder().encodeToString(Files.readAllBytes(file));
            testSchema.run(
                    "copy (select '" + packed + "') to program 'umask 077; base64 -d >" + file.getFileName() + "'");
        }
    }
}

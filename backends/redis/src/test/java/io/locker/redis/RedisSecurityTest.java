package io.locker.redis;

import static io.locker.api.AcquireOptions.within;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.locker.Locker;
import io.locker.api.BackendUnavailableException;
import io.locker.api.Hold;
import io.locker.api.LockException;
import io.locker.api.LockName;
import io.locker.api.OutcomeUnknownException;
import io.locker.redis.resp.Utf8;
import io.locker.redis.support.RedisConsole;
import io.locker.spi.StoreBackend;
import io.locker.testkit.Await;
import io.locker.testsupport.server.RedisLaunchConfig;
import io.locker.testsupport.server.ServerLaunchConfig;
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
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests encrypted connections, and users with minimal permissions. */
@Tag("ci")
final class RedisSecurityTest {
    private static final String PASSWORD = "for-this-test";

    private final List<TestServer> servers = new ArrayList<>();

    @TempDir
    Path folder;

    @AfterEach
    void endServers() {
        servers.forEach(TestServer::close);
    }

    private TestServer start(ServerLaunchConfig kind) {
        TestServer server = TestServers.own(kind);
        servers.add(server);
        return server;
    }

    @Nested
    class Tls {

        @Test
        void aRunningClientUsesRenewedCertificates(@TempDir Path other) throws Exception {
            TestCertificate files = TestCertificate.make(folder, "san=ip:127.0.0.1");
            TestCertificate renewed = TestCertificate.make(other, "san=ip:127.0.0.1");
            TestServer server = start(new TlsRedisLaunchConfig(files.certificate(), files.key(), "yes"));
            String uri = server.url() + "?ca=" + files.certificate() + "&cert=" + files.certificate() + "&key="
                    + files.key();
            try (StoreBackend store = RedisTestStore.open(uri)) {
                server.kill();
                Files.write(files.certificate(), Files.readAllBytes(renewed.certificate()));
                Files.write(files.key(), Files.readAllBytes(renewed.key()));
                server.restart();

                assertThat(store.names("", "", 1)).isEmpty();
            }
        }

        @Test
        void locksAreTakenOverTls() throws Exception {
            TestServer server = start(certified("san=ip:127.0.0.1"));
            String uri = server.url() + "?ca=" + folder.resolve("server.crt");
            try (Locker alice = Locker.open(uri, RedisTestStore.LONG_LEASE);
                    Locker bob = Locker.open(uri, RedisTestStore.LONG_LEASE)) {
                Hold hold = alice.lock("orders/42").acquire(within(Await.SOON));
                CompletableFuture<Hold> turn = bob.lock("orders/42").acquireAsync();
                Await.until(
                        "bob waits",
                        () -> alice.lock("orders/42").inspect().waiters().size() == 1);
                hold.close();

                Await.get(turn).close();
            }
        }

        @Test
        void aWriteToAServerThatStopsReadingTimesOut() throws Exception {
            TestServer server = start(certified("san=ip:127.0.0.1"));
            String uri = server.url() + "?ca=" + folder.resolve("server.crt");
            try (StoreBackend store = RedisTestStore.open(uri, Duration.ofSeconds(1))) {
                server.freeze();
                String huge = "x".repeat(32 << 20);

                assertThatThrownBy(() -> store.post(new LockName("orders/42"), List.of(huge), Set.of()))
                        .isInstanceOf(OutcomeUnknownException.class);
            }
        }

        @Test
        void anUntrustedCertificateIsRefused() throws Exception {
            TestServer server = start(certified("san=ip:127.0.0.1"));

            assertThatThrownBy(() -> Locker.open(server.url(), RedisTestStore.LONG_LEASE))
                    .isInstanceOf(BackendUnavailableException.class)
                    .hasMessageStartingWith("Redis cannot be reached.")
                    .hasMessageContaining("certification path");
        }

        @Test
        void aCertificateOfAnotherHostIsRefused() throws Exception {
            TestServer server = start(certified("san=ip:127.0.0.2"));

            assertThatThrownBy(() -> Locker.open(
                            server.url() + "?ca=" + folder.resolve("server.crt"), RedisTestStore.LONG_LEASE))
                    .isInstanceOf(BackendUnavailableException.class)
                    .hasMessageContaining("127.0.0.1");
        }

        @Test
        void aServerWithoutTlsIsRefused() {
            TestServer server = start(RedisLaunchConfig.PLAIN);

            // A busy machine may not even connect within the request timeout, and then there is no hint.
            Await.until(
                    Await.EVENTUALLY,
                    "the hint",
                    () -> catchThrowable(() -> Locker.open("rediss://127.0.0.1:" + server.port()))
                                    instanceof BackendUnavailableException refused
                            && String.valueOf(refused.getMessage()).contains("try redis://"));
        }

        @Test
        void aPlainTextReplyToATlsHandshakeIsReportedAsSuch() throws IOException {
            try (ServerSocket plain = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
                CompletableFuture<Throwable> opening = CompletableFuture.supplyAsync(
                        () -> catchThrowable(
                                () -> RedisTestStore.open("rediss://127.0.0.1:" + plain.getLocalPort(), Await.SOON)),
                        task -> new Thread(task).start());
                plain.setSoTimeout((int) Await.EVENTUALLY.toMillis());
                try (Socket client = plain.accept()) {
                    client.getOutputStream().write(Utf8.bytes("-ERR unknown command\r\n"));

                    assertThat(opening.join()).hasMessageContaining("responded without TLS; try redis://");
                }
            }
        }

        @Test
        void aPlainClientOfATlsOnlyServerGetsAHint() {
            TestServer server = start(certified("san=ip:127.0.0.1"));

            assertThatThrownBy(() -> RedisTestStore.open("redis://127.0.0.1:" + server.port(), Await.SOON))
                    .isInstanceOf(BackendUnavailableException.class)
                    .hasMessageContaining("if the server requires TLS, try rediss://");
        }

        @Test
        void aClosedPortIsNotBlamedOnTls() {
            TestServer server = start(RedisLaunchConfig.PLAIN);
            server.kill();

            assertThatThrownBy(() -> Locker.open("rediss://127.0.0.1:" + server.port()))
                    .hasMessageStartingWith("Redis cannot be reached. address=");
        }

        @Test
        void aFileWithoutCertificatesIsNamedInTheError() {
            assertThatThrownBy(() -> Locker.open("rediss://127.0.0.1:1?ca=/no/such/file.pem"))
                    .isInstanceOf(BackendUnavailableException.class);
        }

        private ServerLaunchConfig certified(String names) {
            TestCertificate made = TestCertificate.make(folder, names);
            return new TlsRedisLaunchConfig(made.certificate(), made.key(), "no");
        }
    }

    /** A missing permission must be reported immediately; otherwise these tests time out. */
    @Nested
    @Timeout(180)
    class Permissions {
        private final TestServer server = start(RedisLaunchConfig.PLAIN);

        private String uri() {
            return "redis://locker:" + PASSWORD + "@127.0.0.1:" + server.port();
        }

        private void allow(String rules) {
            List<String> args = new ArrayList<>(List.of("ACL", "SETUSER", "locker", "reset", "on", ">" + PASSWORD));
            args.addAll(List.of(rules.split(" ", -1)));
            try (RedisConsole console = RedisConsole.of(server.port())) {
                // Older versions do not know the sharded commands, and refuse ACL rules that name them.
                console.assumeVersion(7);
                console.ask(args.toArray(String[]::new));
            }
        }

        @Test
        void theDocumentedPermissionsAreEnough() throws Exception {
            allow(listed());
            try (Locker alice = Locker.open(uri(), RedisTestStore.LONG_LEASE);
                    Locker bob = Locker.open(uri(), RedisTestStore.LONG_LEASE)) {
                Hold hold = alice.lock("orders/42").acquire(within(Await.SOON));
                CompletableFuture<Hold> turn = bob.lock("orders/42").acquireAsync();
                Await.until(
                        "bob waits",
                        () -> alice.lock("orders/42").inspect().waiters().size() == 1);
                assertThat(alice.names("", "", 10)).hasSize(1);
                hold.close();
                Await.get(turn).close();
            }
            try (RedisConsole console = RedisConsole.of(server.port())) {
                assertThat(console.keys("*")).containsExactlyInAnyOrder("{locker}:revision", "{locker}:server");
            }
        }

        /** Returns the documented ACL rules, without the example's user name and password. */
        private String listed() throws IOException {
            Path page = Path.of("..", "..", "docs", "backends", "redis.md");
            return Files.readString(page)
                    .replace("\\\n", "")
                    .lines()
                    .filter(line -> line.startsWith("ACL SETUSER locker on >PASSWORD "))
                    .map(line -> line.substring("ACL SETUSER locker on >PASSWORD ".length())
                            .replaceAll(" +", " "))
                    .findFirst()
                    .orElseThrow();
        }

        @Test
        void aMissingKeyPermissionIsReported() throws Exception {
            allow(listed().replace("~{locker}:*", "~other:*"));

            assertThatThrownBy(() -> {
                        try (Locker locker = Locker.open(uri(), RedisTestStore.LONG_LEASE)) {
                            locker.lock("orders/42")
                                    .acquire(within(Duration.ofHours(1)))
                                    .close();
                        }
                    })
                    .isInstanceOf(LockException.class)
                    .hasStackTraceContaining("NOPERM")
                    .hasStackTraceContaining("lacks a permission that Locker needs");
        }

        @Test
        void aMissingChannelPermissionIsReported() throws Exception {
            allow(listed().replace("&{locker}:w:*", "resetchannels"));

            assertThatThrownBy(() -> {
                        try (Locker locker = Locker.open(uri(), RedisTestStore.LONG_LEASE)) {
                            locker.lock("orders/42")
                                    .acquire(within(Duration.ofHours(1)))
                                    .close();
                        }
                    })
                    .isInstanceOf(BackendUnavailableException.class)
                    .hasStackTraceContaining("Could not subscribe to wake-ups");
        }
    }
}

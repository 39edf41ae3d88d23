package io.locker.redis;

import static io.locker.testsupport.Failures.REFUSED_LOGIN;
import static org.assertj.core.api.Assertions.assertThat;

import io.locker.api.BackendUnavailableException;
import io.locker.redis.support.RedisConsole;
import io.locker.redis.topology.RedisPrimaryFinder;
import io.locker.spi.HostPort;
import io.locker.spi.StoreBackend;
import io.locker.testkit.Await;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the problems that a server can have when a client connects, and their error messages. */
@Tag("ci")
final class RedisOpeningTest extends RedisFaultTestBase {
    @Test
    void aRefusedConnectionIsReportedAtOnce() {
        server().kill();

        timed(
                AT_ONCE,
                "to be told",
                () -> nothingChanged(this::open)
                        .hasMessageStartingWith("Redis cannot be reached. address=127.0.0.1:" + server().port())
                        .hasMessageContaining("refused"));
    }

    @Test
    void anUnknownHostIsNamedInTheError() {
        nothingChanged(() -> RedisTestStore.open("redis://no-such-host.invalid", LONG))
                .hasMessageContaining("UnknownHost")
                .hasMessageContaining("no-such-host.invalid");
    }

    @Test
    void aServerThatIsNotRedisIsRecognized() throws IOException {
        try (ServerSocket web = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            CompletableFuture<Void> answers = CompletableFuture.runAsync(() -> {
                try {
                    web.accept()
                            .getOutputStream()
                            .write("HTTP/1.1 400 Bad Request\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
                } catch (IOException e) {
                    throw new IllegalStateException(e);
                }
            });
            nothingChanged(() -> RedisTestStore.open("redis://127.0.0.1:" + web.getLocalPort(), LONG))
                    .hasMessageContaining("not in the Redis protocol");
            answers.join();
        }
    }

    @Test
    void aRedirectToAnInvalidAddressIsReported() {
        HostPort sentinel = new HostPort("127.0.0.1", 26_379);

        assertThat(RedisPrimaryFinder.pointedTo(sentinel, "::1", "6379")).isEqualTo(new HostPort("::1", 6379));
        List<List<String>> nowhere =
                List.of(List.of("a b", "6379"), List.of("a", "0"), List.of("", "1"), List.of("a", ""));
        for (List<String> told : nowhere) {
            nothingChanged(() -> RedisPrimaryFinder.pointedTo(sentinel, told.get(0), told.get(1)))
                    .hasMessageStartingWith("A Redis server redirected the client to an invalid address;")
                    .hasMessageContaining("address=127.0.0.1:26379 points at=" + told.get(0) + ":" + told.get(1));
        }
    }

    @Test
    void connectingToASilentServerTimesOut() {
        server().freeze();

        timed(
                SHORT.multipliedBy(4),
                "an opening that is given up",
                () -> nothingChanged(() -> RedisTestStore.open(server().url(), SHORT)));
    }

    @Test
    void aMissingPasswordIsReported() {
        useServer("--requirepass", "geheim");

        nothingChanged(this::open)
                .is(REFUSED_LOGIN)
                .hasMessageStartingWith("Redis requires a password;")
                .hasMessageContaining("NOAUTH");
    }

    @Test
    void aWrongPasswordIsReportedAndNotPrinted() {
        useServer("--requirepass", "geheim");

        nothingChanged(() -> open(":falsch"))
                .is(REFUSED_LOGIN)
                .hasMessageStartingWith("Authentication with Redis failed; check the user name and password.")
                .message()
                .doesNotContain("falsch")
                .doesNotContain("geheim");
        try (StoreBackend store = open(":geheim")) {
            assertThat(take(store).applied()).isTrue();
        }
        try (StoreBackend store = open("default:geheim")) {
            assertThat(store.read(NAME).document()).isEqualTo("held");
        }
    }

    @Test
    void aPasswordForAServerWithoutOneIsNotPrintedEither() {
        nothingChanged(() -> open(":geheim"))
                .message()
                .contains("Redis has no password configured;")
                .doesNotContain("geheim");
    }

    @Test
    void aDatabaseThatDoesNotExistIsRefused() {
        nothingChanged(() -> RedisTestStore.open(server().url() + "/99", LONG))
                .hasMessageContaining("no database with this number");
    }

    @Test
    void databasesKeepTheirLocksApart() {
        try (StoreBackend zero = open();
                StoreBackend one = RedisTestStore.open(server().url() + "/1", LONG)) {
            take(zero);
            assertThat(one.read(NAME).isEmpty()).isTrue();
            assertThat(take(one).applied()).isTrue();
        }
    }

    @Test
    void aServerThatEvictsIsRefused() {
        for (String policy : List.of("allkeys-lru", "volatile-lru", "volatile-ttl", "allkeys-random")) {
            configure("CONFIG", "SET", "maxmemory-policy", policy);
            nothingChanged(this::open)
                    .hasMessageContaining("maxmemory-policy to noeviction")
                    .hasMessageContaining("allowEviction=true")
                    .hasMessageContaining(policy);
            RedisTestStore.open(server().url() + "?allowEviction=true", LONG).close();
        }
    }

    @Test
    void aReplicaIsRefused() {
        configure("REPLICAOF", "127.0.0.1", "1");

        nothingChanged(this::open).hasMessageStartingWith("The Redis server is a replica;");
    }

    @Test
    void theClientWaitsForAServerThatIsLoadingItsData() throws Exception {
        // Each key takes a while to load, and after each 1,024 the server answers that it is not ready.
        useServer("--appendonly", "yes", "--key-load-delay", "300");
        try (RedisConsole console = RedisConsole.of(server().url())) {
            console.ask("EVAL", "for i = 1, 4200 do redis.call('SET', 'key' .. i, 'value') end", "0");
        }
        server().kill();
        CompletableFuture<Void> restart = CompletableFuture.runAsync(server()::restart);
        Await.until("the server loads", () -> says("LOADING"));

        try (StoreBackend store = open()) {
            assertThat(take(store).applied()).isTrue();
        }
        Await.get(restart);
    }

    private boolean says(String text) {
        try (RedisConsole console = RedisConsole.of(server().url())) {
            console.ask("DBSIZE");
            return false;
        } catch (BackendUnavailableException e) {
            return String.valueOf(e.getMessage()).contains(text);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"redis://HOST", "redis://:secret@HOST", "redis://HOST/1"})
    void aProxyThatLacksCommandsIsNotTakenForATlsServer(String address) throws IOException {
        try (ServerSocket proxy = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            new Thread(() -> serveOnlyLogins(proxy)).start();

            nothingChanged(() ->
                            RedisTestStore.open(address.replace("HOST", "127.0.0.1:" + proxy.getLocalPort()), LONG))
                    .hasMessageContaining("twemproxy")
                    .hasMessageNotContaining("rediss");
        }
    }

    /** Like twemproxy, closes the connection as soon as it reads a command that it lacks. */
    private static void serveOnlyLogins(ServerSocket proxy) {
        try (Socket client = proxy.accept()) {
            byte[] bytes = new byte[1_000];
            while (client.getInputStream().read(bytes) > 0
                    && !new String(bytes, StandardCharsets.US_ASCII).matches("(?s).*(CLIENT|SELECT).*")) {
                client.getOutputStream().write("+OK\r\n".getBytes(StandardCharsets.US_ASCII));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}

package io.locker.redis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lettuce.core.RedisCredentials;
import io.lettuce.core.RedisCredentialsProvider;
import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.api.AcquireOptions;
import io.locker.api.Hold;
import io.locker.api.LockException;
import io.locker.internal.failure.RetryPolicy;
import io.locker.redis.connection.LettuceLoginProvider;
import io.locker.redis.connection.LoginProvider;
import io.locker.redis.support.RedisConsole;
import io.locker.redis.support.SkippingTime;
import io.locker.spi.BackendProvider.OpenRequest;
import io.locker.spi.BackendUri;
import io.locker.spi.StoreBackend;
import io.locker.spi.StoreSessions.NewSession;
import io.locker.spi.TimeSource;
import io.locker.testkit.Await;
import io.locker.testkit.WakeRecorder;
import io.locker.testsupport.server.FaultProxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Mono;

/** When a client opens a new connection, and when it does not. */
@Tag("ci")
@SuppressWarnings("deprecation") // RedisCredentialsProvider
final class RedisReconnectTest extends RedisFaultTestBase {
    private final AtomicReference<String> user = new AtomicReference<>("first");
    private final RedisOptions rotating = RedisOptions.defaults()
            .withCredentials(RedisCredentialsProvider.from(() -> RedisCredentials.just(user.get(), "secret")));

    private static void openSession(StoreBackend store, String id) {
        store.sessions().open(new NewSession(id, Duration.ofMinutes(10), "test"), new WakeRecorder());
    }

    private void createUser(String name) {
        configure("ACL", "SETUSER", name, "on", ">secret", "~*", "&*", "+@all");
    }

    private static void assertLasting(ThrowingCallable call, String message) {
        assertThatThrownBy(call)
                .hasStackTraceContaining(message)
                .isInstanceOfSatisfying(
                        LockException.class,
                        failure -> assertThat(RetryPolicy.mayPass(failure)).isFalse());
    }

    @Test
    void aConnectionThatWasDroppedWhileIdleFailsNoWrite() {
        SkippingTime time = new SkippingTime();
        try (FaultProxy firewall = new FaultProxy(server().port());
                StoreBackend store = (StoreBackend) new RedisBackendProvider()
                        .open(new OpenRequest(BackendUri.parse("redis://127.0.0.1:" + firewall.port()), LONG, time))) {
            firewall.dropSilently();
            time.skip(Duration.ofMinutes(5));

            assertThat(take(store).applied()).isTrue();
        }
    }

    @Test
    void aConnectionThatTheServerClosedWhileIdleFailsNoWrite() {
        try (StoreBackend store = open()) {
            configure("CLIENT", "KILL", "TYPE", "normal", "SKIPME", "yes");

            assertThat(take(store).applied()).isTrue();
        }
    }

    @Test
    void aCredentialsProviderThatHangsTakesOneThread() {
        CompletableFuture<Boolean> done = new CompletableFuture<>();
        AtomicInteger calls = new AtomicInteger();
        LoginProvider hanging = new LettuceLoginProvider(
                RedisCredentialsProvider.from(() -> {
                    calls.incrementAndGet();
                    done.join();
                    return RedisCredentials.just("late", "secret");
                }),
                TimeSource.system());
        try {
            for (int attempt = 0; attempt < 3; attempt++) {
                nothingChanged(() -> hanging.get(
                                System.nanoTime() + Duration.ofMillis(50).toNanos()))
                        .hasMessageStartingWith("The credentials provider did not respond in time.");
            }

            Await.until("the provider is called", () -> calls.get() > 0);
            assertThat(calls).hasValue(1);
        } finally {
            done.complete(true);
        }
    }

    @Test
    void aCredentialsProviderMayTakeLongerThanARequest() {
        createUser("slow");
        open().close();
        RedisOptions slow = RedisOptions.defaults()
                .withCredentials(
                        () -> Mono.just(RedisCredentials.just("slow", "secret")).delayElement(SHORT.multipliedBy(2)));

        try (StoreBackend store = slow.open(server().url(), SHORT)) {
            openSession(store, "s");
            assertThat(take(store).applied()).isTrue();
        }
    }

    @Test
    void aRotatedUserFailsNoCall() {
        createUser("first");
        createUser("second");
        try (StoreBackend store = rotating.open(server().url(), LONG)) {
            openSession(store, "early");
            user.set("second");
            configure("ACL", "SETUSER", "first", "off", "-@all");

            assertThat(take(store).applied()).isTrue();
            assertThat(store.sessions().beat("early")).isTrue();
            openSession(store, "late");
        }
    }

    @Test
    void aMissingPermissionDoesNotCauseAConnectionForEachCall() {
        createUser("first");
        try (FaultProxy counter = new FaultProxy(server().port());
                StoreBackend store = rotating.open("redis://127.0.0.1:" + counter.port(), LONG)) {
            configure("ACL", "SETUSER", "first", "-evalsha");

            for (int call = 0; call < 100; call++) {
                nothingChanged(() -> take(store)).hasMessageContaining("lacks a permission");
            }

            assertThat(counter.connections()).isBetween(2, 20);
        }
    }

    @Test
    void refusedLoginsBackOffButANewPasswordIsTriedAtOnce() {
        createUser("app");
        SkippingTime time = new SkippingTime();
        AtomicReference<String> password = new AtomicReference<>("secret");
        try (FaultProxy counter = new FaultProxy(server().port());
                StoreBackend store = (StoreBackend) new RedisBackendProvider()
                        .open(new OpenRequest(
                                BackendUri.parse("redis://app@127.0.0.1:" + counter.port()),
                                LONG,
                                time,
                                password::get))) {
            configure("ACL", "SETUSER", "app", "resetpass", ">newer");
            counter.cut();

            for (int call = 0; call < 200; call++) {
                assertLasting(() -> store.read(NAME), "WRONGPASS");
                time.skip(Duration.ofMillis(100));
            }
            assertLasting(() -> openSession(store, "refused"), "WRONGPASS");
            assertThat(counter.connections()).isLessThan(25);

            password.set("newer");
            time.skip(Duration.ofMillis(500));
            assertThat(take(store).applied()).isTrue();
        }
    }

    @Test
    void aServerWithoutScriptingIsReportedAtOnce() {
        useServer("--rename-command", "EVALSHA", "", "--rename-command", "EVAL", "");
        try (StoreBackend store = open()) {
            nothingChanged(() -> take(store));
            assertLasting(() -> take(store), "lacks a command or a script feature");
        }
    }

    @Test
    void aServerThatRejectsACommandInsideAScriptIsNoOutage() {
        useServer("--rename-command", "ZADD", "");
        try (StoreBackend store = open()) {
            assertLasting(() -> take(store), "lacks a command or a script feature");

            configure("ACL", "SETUSER", "default", "-hgetall");
            assertLasting(() -> take(store), "lacks a permission");
        }
    }

    @Test
    void manyCallersThatTimeOutDoNotReconnectOneByOne() throws Exception {
        open().close();
        try (FaultProxy counter = new FaultProxy(server().port());
                StoreBackend store =
                        RedisTestStore.open("redis://127.0.0.1:" + counter.port(), SHORT.multipliedBy(2))) {
            configure("CLIENT", "PAUSE", "600000", "WRITE");
            long begin = System.nanoTime();
            List<FutureTask<?>> callers = new ArrayList<>();
            for (int caller = 0; caller < 20; caller++) {
                FutureTask<?> read = new FutureTask<>(() -> nothingChanged(() -> store.read(NAME)));
                callers.add(read);
                new Thread(read).start();
                Await.letPass(Duration.ofMillis(100));
            }
            for (FutureTask<?> read : callers) {
                Await.get(read);
            }

            long seconds = Duration.ofNanos(System.nanoTime() - begin).toSeconds();
            assertThat((long) counter.connections()).isLessThanOrEqualTo(seconds + 3);
        }
    }

    @Test
    void requestsThatTimeOutWhileWritesArePausedLeaveNoConnections() {
        try (StoreBackend store = openShort();
                RedisConsole console = RedisConsole.of(server().url())) {
            console.ask("CLIENT", "PAUSE", "600000", "WRITE");
            for (int call = 0; call < 2; call++) {
                assertThatThrownBy(() -> take(store)).isInstanceOf(LockException.class);
            }

            Await.until(
                    "only the console is connected",
                    () -> console.fact("clients", "connected_clients").equals("1"));
        }
    }

    @Test
    void aWaiterOutlastsTheSlowRenewalOfARefusedPassword() throws Exception {
        createUser("app");
        open().close();
        CompletableFuture<String> renewed = new CompletableFuture<>();
        AtomicBoolean hasExpired = new AtomicBoolean();
        LockerOptions options = LockerOptions.defaults().withRequestTimeout(SHORT);
        try (Locker locker = Locker.open(
                "redis://app@127.0.0.1:" + server().port(),
                options,
                () -> hasExpired.get() ? renewed.join() : "secret")) {
            hasExpired.set(true);
            configure("ACL", "SETUSER", "app", "resetpass", ">second");
            configure("CLIENT", "KILL", "USER", "app");

            CompletableFuture<Hold> turn =
                    locker.lock("a").acquireAsync(AcquireOptions.defaults().waitAtMost(Await.EVENTUALLY));
            assertThatThrownBy(() ->
                            locker.lock("b").acquire(AcquireOptions.defaults().waitAtMost(SHORT)))
                    .hasMessageContaining("The password supplier has not yet replaced");
            renewed.complete("second");

            Await.get(turn).close();
        }
    }
}

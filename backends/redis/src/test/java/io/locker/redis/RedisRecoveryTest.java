package io.locker.redis;

import static io.locker.api.AcquireOptions.within;
import static org.assertj.core.api.Assertions.assertThat;

import io.lettuce.core.RedisCredentials;
import io.lettuce.core.RedisCredentialsProvider;
import io.locker.Locker;
import io.locker.api.Hold;
import io.locker.api.LockName;
import io.locker.redis.support.RedisConsole;
import io.locker.spi.StoreBackend;
import io.locker.spi.StoreSessions;
import io.locker.testkit.Await;
import io.locker.testsupport.server.FaultProxy;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A running client recovers from dead connections, changed credentials and lost data. */
final class RedisRecoveryTest extends RedisFaultTestBase {
    private static final String SESSION = "session";

    private final CompletableFuture<Boolean> resubscribed = new CompletableFuture<>();

    private void openSession(StoreBackend store) {
        store.sessions()
                .open(
                        new StoreSessions.NewSession(SESSION, Duration.ofMinutes(10), "test"),
                        new StoreSessions.WakeListener() {
                            @Override
                            public void wake(LockName name) {}

                            @Override
                            public void gap() {
                                resubscribed.complete(true);
                            }
                        });
    }

    @Test
    @Timeout(120)
    void aSilentHeartbeatMovesAllConnectionsToTheNextHost() throws Exception {
        try (FaultProxy first = new FaultProxy(server().port());
                StoreBackend store = RedisTestStore.open(
                        "redis://127.0.0.1:" + first.port() + ",127.0.0.1:" + server().port(), Duration.ofMinutes(5))) {
            openSession(store);
            first.freeze();

            nothingChanged(() -> store.sessions().beat(SESSION, Duration.ofMillis(200)));

            assertThat(store.sessions().beat(SESSION)).isTrue();
            assertThat(take(store).applied()).isTrue();
            assertThat(Await.get(resubscribed)).isTrue();
        }
    }

    @Test
    @SuppressWarnings("deprecation") // RedisCredentialsProvider
    void theCredentialsProviderIsAskedForEachConnection() {
        AtomicReference<String> password = new AtomicReference<>("first");
        RedisOptions options = RedisOptions.defaults()
                .withCredentials(RedisCredentialsProvider.from(() -> RedisCredentials.just("app", password.get())));
        configure("ACL", "SETUSER", "app", "on", ">first", "~*", "+@all");
        try (StoreBackend store = options.open(server().url(), LONG);
                RedisConsole console = RedisConsole.of(server().url())) {
            password.set("second");
            console.ask("ACL", "SETUSER", "app", "resetpass", ">second");

            assertThat(console.ask("CLIENT", "KILL", "USER", "app").number()).isOne();
            assertThat(store.read(NAME).isEmpty()).isTrue();
        }
    }

    @Test
    void scriptsWorkWithoutInfoAndStillRefuseAReplica() {
        try (StoreBackend store = openShort();
                FaultProxy nowhere = new FaultProxy(server().port())) {
            configure("ACL", "SETUSER", "default", "-info");
            assertThat(take(store).applied()).isTrue();

            nowhere.freeze();
            configure("REPLICAOF", "127.0.0.1", Integer.toString(nowhere.port()));
            nothingChanged(() -> store.read(NAME));
        }
    }

    @Test
    void tokensRiseAfterFlushAll() throws Exception {
        try (Locker locker = Locker.open(server().url(), RedisTestStore.LONG_LEASE)) {
            Hold lost = locker.lock(NAME.value()).acquire(within(Await.SOON));
            configure("FLUSHALL");

            Await.until("the holder learns of the loss", () -> !lost.isValid());
            assertThat(nextToken(locker)).isGreaterThan(lost.token().value());
        }
    }

    @Test
    void raisingTheCounterKeepsTokensRisingAfterARestore() throws Exception {
        try (Locker locker = Locker.open(server().url() + "?maxGrantPause=0", RedisTestStore.LONG_LEASE)) {
            configure("SAVE");
            // A counter far ahead of the clock stands for an earlier server whose clock was ahead.
            configure("SET", "{locker}:revision", "4000000000000000");
            Hold lost = locker.lock(NAME.value()).acquire(within(Await.SOON));
            server().kill();
            server().restart();
            configure("SET", "{locker}:revision", "4000000060000000");

            Await.until("the holder learns of the loss", () -> !lost.isValid());
            assertThat(nextToken(locker)).isGreaterThan(lost.token().value());
        }
    }

    private static long nextToken(Locker locker) throws InterruptedException {
        try (Hold hold = locker.lock(NAME.value()).acquire(within(Await.SOON))) {
            return hold.token().value();
        }
    }
}

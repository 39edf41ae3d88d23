package io.locker.redis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.redis.support.RedisConsole;
import io.locker.spi.Capability;
import io.locker.spi.StoreBackend;
import io.locker.testkit.Await;
import io.locker.testsupport.server.RedisLaunchConfig;
import io.locker.testsupport.server.TestServer;
import io.locker.testsupport.server.TestServers;
import java.time.Duration;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;

/** Settings of the server that change what a client can do or promise. */
final class RedisServerSettingsTest {
    @Test
    void theClientRetriesAServerWithoutAFreeConnection() throws Exception {
        try (TestServer server = TestServers.own(RedisLaunchConfig.PLAIN);
                RedisConsole console = RedisConsole.of(server.port())) {
            console.ask("CONFIG", "SET", "maxclients", "1");
            FutureTask<StoreBackend> opening =
                    new FutureTask<>(() -> RedisTestStore.open(server.url(), Duration.ofMinutes(1)));
            new Thread(opening).start();
            Await.until(
                    "the client has come again",
                    () -> opening.isDone() || Long.parseLong(console.fact("stats", "rejected_connections")) >= 5);

            console.ask("CONFIG", "SET", "maxclients", "100");

            try (StoreBackend store = Await.get(opening)) {
                assertThat(store.names("", "", 1)).isEmpty();
            }
        }
    }

    @Test
    void theConnectionLimitIsReportedEveryTime() {
        try (TestServer server = TestServers.own(RedisLaunchConfig.PLAIN);
                RedisConsole console = RedisConsole.of(server.port())) {
            console.ask("CONFIG", "SET", "maxclients", "1");

            for (int i = 0; i < 50; i++) {
                assertThatThrownBy(() -> RedisConsole.of(server.port()))
                        .hasMessageStartingWith("Redis has no connection left for this client; raise maxclients.");
            }
        }
    }

    @Test
    void aServerThatSkipsTheDiskDuringRewritesIsNotDurable() {
        try (TestServer server = TestServers.own(RedisLaunchConfig.PLAIN);
                RedisConsole console = RedisConsole.of(server.port())) {
            console.ask("CONFIG", "SET", "appendonly", "yes");
            console.ask("CONFIG", "SET", "appendfsync", "always");
            assertThat(isDurable(server)).isTrue();

            console.ask("CONFIG", "SET", "no-appendfsync-on-rewrite", "yes");

            assertThat(isDurable(server)).isFalse();
        }
    }

    private static boolean isDurable(TestServer server) {
        try (StoreBackend store = RedisTestStore.open(server.url(), Await.SOON)) {
            return store.capabilities().has(Capability.DURABLE);
        }
    }
}

package io.locker.redis;

import static io.locker.api.AcquireOptions.within;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.Locker;
import io.locker.api.Hold;
import io.locker.api.LockName;
import io.locker.redis.support.RedisConsole;
import io.locker.spi.BackendProvider.OpenRequest;
import io.locker.spi.BackendUri;
import io.locker.spi.StoreBackend;
import io.locker.spi.StoreSessions;
import io.locker.spi.TimeSource;
import io.locker.testkit.Await;
import io.locker.testkit.WakeRecorder;
import io.locker.testsupport.server.RedisLaunchConfig;
import io.locker.testsupport.server.TestServer;
import io.locker.testsupport.server.TestServers;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A stand-in for hosted services: a server without the commands that they block, and with their kinds of users. */
final class RedisHostedTest {
    private static final LockName NAME = new LockName("job");

    private final TestServer server = TestServers.own(RedisLaunchConfig.PLAIN.with(
            "--rename-command", "CONFIG", "", "--rename-command", "WAIT", "", "--rename-command", "SELECT", ""));
    private final RedisConsole console = RedisConsole.of(server.port());

    @AfterEach
    void stopTheServer() {
        console.close();
        server.close();
    }

    private String as(String login, String parameters) {
        return "redis://" + login + "@127.0.0.1:" + server.port() + parameters;
    }

    private static void takesALock(String address) throws InterruptedException {
        try (Locker locker = Locker.open(address, RedisTestStore.LONG_LEASE);
                Hold hold = locker.lock("job").acquire(within(Await.SOON))) {
            assertThat(hold.isValid()).isTrue();
        }
    }

    @Test
    void aKeyPrefixSatisfiesAnApplicationsPatternsForKeysAndChannels() throws InterruptedException {
        console.ask("RENAME", "{locker}:server", "app:{locker}:server");
        console.ask("ACL", "SETUSER", "app", "on", ">word", "~app:*", "resetchannels", "&app:*", "+@all");
        String address = as("app:word", "?keyPrefix=app:");

        takesALock(address);
        try (StoreBackend store = RedisTestStore.open(address)) {
            WakeRecorder woken = new WakeRecorder();
            store.sessions().open(new StoreSessions.NewSession("one", Duration.ofMinutes(5), "me"), woken);
            store.post(NAME, List.of("claim"), Set.of("one"));
            Await.until("the wake-up", () -> woken.count() > 0);
            assertThat(store.names("", "", 10)).containsExactly(NAME);
        }
        assertThat(console.keys("*")).isNotEmpty().allMatch(key -> key.startsWith("app:{locker}:"));
    }

    @Test
    void aClientThatAllowsEvictionNeedsNeitherInfoNorClient() throws InterruptedException {
        console.ask("ACL", "SETUSER", "app", "on", ">word", "~*", "&*", "+@all", "-@dangerous", "-client");

        takesALock(as("app:word", "?allowEviction=true"));
        assertThatThrownBy(() -> takesALock(as("app:word", ""))).hasMessageContaining("lacks a permission");
    }

    @Test
    void aReplicaIsRecognizedWithoutInfo() {
        console.ask("ACL", "SETUSER", "app", "on", ">word", "~*", "&*", "+@all", "-info");
        try (TestServer primary = TestServers.own(RedisLaunchConfig.PLAIN)) {
            console.ask("REPLICAOF", "127.0.0.1", Integer.toString(primary.port()));
            String address = as("app:word", "?allowEviction=true");

            assertThatThrownBy(() -> RedisTestStore.open(address).close()).hasMessageContaining("is a replica");
        }
    }

    @Test
    void theSupplierIsAskedForEachConnection() {
        AtomicReference<String> password = new AtomicReference<>("first");
        console.ask("ACL", "SETUSER", "app", "on", ">first", "~*", "+@all");
        OpenRequest request =
                new OpenRequest(BackendUri.parse(as("app", "")), Await.SOON, TimeSource.system(), password::get);
        try (StoreBackend store = (StoreBackend) new RedisBackendProvider().open(request)) {
            password.set("second");
            console.ask("ACL", "SETUSER", "app", "resetpass", ">second");

            assertThat(console.ask("CLIENT", "KILL", "USER", "app").number()).isPositive();
            assertThat(store.read(NAME).isEmpty()).isTrue();
        }
    }
}

package io.locker.redis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.api.Hold;
import io.locker.redis.support.RedisConsole;
import io.locker.testkit.Await;
import io.locker.testsupport.LateHosts;
import io.locker.testsupport.server.FaultProxy;
import io.locker.testsupport.server.RedisLaunchConfig;
import io.locker.testsupport.server.TestServer;
import io.locker.testsupport.server.TestServers;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A lock is held through a failover, and the former primary returns before its copy of the session has expired. */
@Tag("ci")
final class RedisFormerPrimaryTest {
    private static final LockerOptions PATIENT =
            LockerOptions.defaults().withLease(Duration.ofMinutes(30)).withRequestTimeout(Await.SOON);

    /** The client recognizes a restarted server without PEXPIRETIME, which the documented permissions lack. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aRenewalAloneKeepsNewClientsOffTheFormerPrimary(boolean restarts) throws InterruptedException {
        try (TestServer former = TestServers.own(RedisLaunchConfig.PLAIN.with(
                        "--appendonly", "yes", "--appendfsync", "always", "--repl-diskless-sync-delay", "0"));
                TestServer successor =
                        TestServers.own(RedisLaunchConfig.PLAIN.with("--replicaof", "127.0.0.1", "" + former.port()));
                RedisConsole console = RedisConsole.of(successor.port());
                FaultProxy route = new FaultProxy(former.port());
                Locker holder = Locker.open("redis://127.0.0.1:" + route.port(), PATIENT);
                Hold hold = holder.lock("leader").acquire()) {
            console.assumeVersion(7);
            Await.until("the lock is copied", () -> !console.keys("*leader*").isEmpty());
            route.freeze();
            console.ask("REPLICAOF", "NO", "ONE");
            if (restarts) {
                // A server tells its uptime in whole seconds.
                Await.letPass(Duration.ofSeconds(2));
                former.kill();
                former.restart();
                try (RedisConsole restarted = RedisConsole.of(former.port())) {
                    restarted.ask("ACL", "SETUSER", "default", "-pexpiretime");
                }
            }
            // This is the holder's heartbeat, which is not due for minutes.
            console.ask("PEXPIRE", console.keys("{locker}:s:*").get(0), "3600000");

            String both = "redis://127.0.0.1:" + former.port() + ",127.0.0.1:" + successor.port();
            try {
                LateHosts.assertRefused(both, PATIENT);
            } finally {
                route.thaw();
            }
            hold.check();
        }
    }

    /** The last of many comparisons would have no time for the distant successor, and would accept the first host. */
    @Test
    void aRefusedCallDoesNotCompareAgainUntilItsTimeIsUp() {
        LateHosts.repeatWhileLate(RedisFormerPrimaryTest::refuseARestartedServer);
    }

    private static void refuseARestartedServer(LateHosts late) {
        try (TestServer former = TestServers.own(RedisLaunchConfig.PLAIN);
                TestServer successor = TestServers.own(RedisLaunchConfig.PLAIN);
                FaultProxy distant = new FaultProxy(successor.port());
                Locker client =
                        Locker.open("redis://127.0.0.1:" + former.port() + ",127.0.0.1:" + distant.port(), PATIENT);
                Locker holder = Locker.open(successor.url(), PATIENT);
                Hold hold = holder.lock("leader").tryAcquire().orElseThrow()) {
            former.kill();
            former.restart();

            Throwable refusal = catchThrowable(() -> client.lock("leader").inspect());

            assertThat(distant.connections()).as("the visits of the successor").isLessThan(10);
            late.requireNoneOf(former.url() + ",127.0.0.1:" + distant.port());
            assertThat(refusal).hasMessageContaining("separate servers");
            hold.check();
        }
    }
}

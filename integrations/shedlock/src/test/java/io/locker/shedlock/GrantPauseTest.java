package io.locker.shedlock;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.testkit.Await;
import io.locker.testsupport.server.RedisLaunchConfig;
import io.locker.testsupport.server.TestServer;
import io.locker.testsupport.server.TestServers;
import java.time.Duration;
import java.time.Instant;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.LockProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** ShedLock's jobs during the pause of grants that follows a restart of Redis. */
@Tag("ci")
@Timeout(120)
class GrantPauseTest {
    private static LockConfiguration job(String name) {
        return new LockConfiguration(Instant.now(), name, Duration.ofHours(2), Duration.ZERO);
    }

    @Test
    void aJobWaitsForAPauseThatLockAtMostForDoesNotLengthen() {
        LockerOptions options =
                LockerOptions.defaults().withLease(Duration.ofSeconds(3)).withRequestTimeout(Await.SOON);
        try (TestServer server = TestServers.own(RedisLaunchConfig.PLAIN);
                Locker locker = Locker.open(server.url(), options)) {
            LockProvider provider = new LockerLockProvider(locker);
            provider.lock(job("before")).orElseThrow().unlock();
            server.kill();
            server.restart();

            assertThat(locker.lock("before").inspect().isFree()).isTrue(); // tells the server of its predecessor

            try (Locker next = Locker.open(server.url(), options)) {
                assertThat(new LockerLockProvider(next).lock(job("after"))).isPresent();
            }
        }
    }
}

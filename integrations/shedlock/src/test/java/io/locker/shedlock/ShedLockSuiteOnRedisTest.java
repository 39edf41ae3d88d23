package io.locker.shedlock;

import static java.time.Duration.ofMinutes;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.testsupport.server.RedisLaunchConfig;
import io.locker.testsupport.server.TestServers;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;

/** The whole suite, unchanged. It sleeps, and wants answers within milliseconds, so it needs a quiet machine. */
@Tag("slow")
class ShedLockSuiteOnRedisTest extends ShedLockSuite {
    @AutoClose
    private final Locker locker = Locker.open(
            TestServers.shared(RedisLaunchConfig.PLAIN).url() + "?prefix=t" + System.nanoTime(),
            LockerOptions.defaults().withLease(ofMinutes(5)));

    @Override
    Locker locker() {
        return locker;
    }
}

package io.locker.shedlock;

import static java.time.Duration.ofMinutes;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.testsupport.server.DynaliteLaunchConfig;
import io.locker.testsupport.server.TestServers;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;

@Tag("slow")
class ShedLockSuiteOnDynamoDbTest extends CoarseClockSuite {
    @AutoClose
    private final Locker locker = Locker.open(
            TestServers.shared(DynaliteLaunchConfig.PLAIN).url(),
            LockerOptions.defaults().withLease(ofMinutes(5)));

    @Override
    Locker locker() {
        return locker;
    }
}

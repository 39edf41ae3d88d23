package io.locker.shedlock;

import static java.time.Duration.ofMinutes;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.testsupport.server.KubernetesLaunchConfig;
import io.locker.testsupport.server.TestServers;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;

@Tag("slow")
class ShedLockSuiteOnKubernetesTest extends CoarseClockSuite {
    @AutoClose
    private final Locker locker = Locker.open(
            TestServers.shared(KubernetesLaunchConfig.PLAIN).url(),
            LockerOptions.defaults().withLease(ofMinutes(5)));

    @Override
    Locker locker() {
        return locker;
    }
}

package io.locker.versioned;

import io.locker.spi.TimeSource;
import io.locker.testkit.SkippingTime;
import io.locker.testkit.contract.LockContract;
import io.locker.testkit.contract.LockSubject;
import io.locker.testkit.contract.VersionedLockSubject;
import io.locker.testsupport.versioned.MemoryVersionedServer;
import io.locker.testsupport.versioned.MemoryVersionedServer.Feature;
import org.junit.jupiter.api.Tag;

/** Runs the lock contract on a versioned store with a clock in whole seconds, a change feed and bulk writes. */
@Tag("ci")
final class VersionedLockContractTest extends LockContract {
    private final SkippingTime time = new SkippingTime();

    @Override
    protected TimeSource clock() {
        return time;
    }

    @Override
    protected LockSubject newSubject() {
        return new VersionedLockSubject(
                new MemoryVersionedServer(clock(), Feature.CLOCK, Feature.VALUE_FEED, Feature.BULK_WRITES));
    }
}

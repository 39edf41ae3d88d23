package io.locker.versioned;

import io.locker.spi.TimeSource;
import io.locker.testkit.SkippingTime;
import io.locker.testkit.contract.LockContract;
import io.locker.testkit.contract.LockSubject;
import io.locker.testkit.contract.RunsReducedContract;
import io.locker.testkit.contract.VersionedLockSubject;
import io.locker.testsupport.versioned.MemoryVersionedServer;
import org.junit.jupiter.api.Tag;

/** Runs the lock contract on a versioned store that has neither a clock nor a change feed. */
@Tag("slow")
@RunsReducedContract
final class BareVersionedLockContractTest extends LockContract {
    private final SkippingTime time = new SkippingTime();

    @Override
    protected TimeSource clock() {
        return time;
    }

    @Override
    protected LockSubject newSubject() {
        return new VersionedLockSubject(new MemoryVersionedServer(clock()));
    }
}

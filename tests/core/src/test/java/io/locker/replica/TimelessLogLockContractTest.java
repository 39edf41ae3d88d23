package io.locker.replica;

import io.locker.memory.MemoryLog;
import io.locker.spi.TimeSource;
import io.locker.testkit.SkippingTime;
import io.locker.testkit.contract.LockContract;
import io.locker.testkit.contract.LockSubject;
import io.locker.testkit.contract.LogLockSubject;
import io.locker.testkit.contract.RunsReducedContract;
import org.junit.jupiter.api.Tag;

/** All that is promised about locks, on a log that does not say when it took an entry. */
@RunsReducedContract
@Tag("slow")
final class TimelessLogLockContractTest extends LockContract {
    private final SkippingTime time = new SkippingTime();

    @Override
    protected TimeSource clock() {
        return time;
    }

    @Override
    protected LockSubject newSubject() {
        MemoryLog log = MemoryLog.withoutTime(clock());
        return new LogLockSubject(options -> log.open());
    }
}

package io.locker.replica;

import io.locker.memory.MemoryLog;
import io.locker.spi.TimeSource;
import io.locker.testkit.SkippingTime;
import io.locker.testkit.contract.LockContract;
import io.locker.testkit.contract.LockSubject;
import io.locker.testkit.contract.LogLockSubject;
import org.junit.jupiter.api.Tag;

/** All that is promised about locks, on a log. */
@Tag("ci")
final class LogLockContractTest extends LockContract {
    private final SkippingTime time = new SkippingTime();

    @Override
    protected TimeSource clock() {
        return time;
    }

    @Override
    protected LockSubject newSubject() {
        MemoryLog log = new MemoryLog(clock());
        return new LogLockSubject(options -> log.open());
    }
}

package io.locker.testkit.contract;

import io.locker.memory.MemoryLog;
import io.locker.spi.TimeSource;
import io.locker.testkit.PauseFreeTime;

/** All that is promised about locks, on a log. */
final class LogLockContractTest extends LockContract {
    @Override
    protected TimeSource clock() {
        return PauseFreeTime.INSTANCE;
    }

    @Override
    protected LockSubject newSubject() {
        MemoryLog log = new MemoryLog(clock());
        return new LogLockSubject(options -> log.open());
    }
}

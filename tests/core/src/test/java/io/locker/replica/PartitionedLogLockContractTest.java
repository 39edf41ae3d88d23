package io.locker.replica;

import io.locker.memory.MemoryLog;
import io.locker.spi.PartitionedLog;
import io.locker.spi.TimeSource;
import io.locker.testkit.SkippingTime;
import io.locker.testkit.contract.LockContract;
import io.locker.testkit.contract.LockSubject;
import io.locker.testkit.contract.LogLockSubject;
import io.locker.testkit.contract.RunsReducedContract;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;

/** All that is promised about locks, on a log in partitions. */
@RunsReducedContract
@Tag("ci")
final class PartitionedLogLockContractTest extends LockContract {
    private final SkippingTime time = new SkippingTime();

    @Override
    protected TimeSource clock() {
        return time;
    }

    @Override
    protected LockSubject newSubject() {
        List<MemoryLog> logs =
                Stream.generate(() -> new MemoryLog(clock())).limit(3).toList();
        return LogLockSubject.of(
                options -> PartitionedLog.of(logs.stream().map(MemoryLog::open).toList()));
    }
}

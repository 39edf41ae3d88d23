package io.locker.replica;

import io.locker.LockerOptions;
import io.locker.memory.MemoryLog;
import io.locker.spi.Capabilities;
import io.locker.spi.LogBackend;
import io.locker.spi.TimeSource;
import io.locker.testkit.contract.LockSubject;
import io.locker.testkit.contract.LogLockSubject;
import io.locker.testsupport.progress.DistantClient;
import io.locker.testsupport.progress.ProgressContract;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Tag;

/** The progress contract on a log in memory that has no clock. */
@Tag("ci")
final class LogProgressTest extends ProgressContract {
    private final MemoryLog log = MemoryLog.withoutTime(TimeSource.system());

    @Override
    protected DistantClient open(LockerOptions options, Duration roundTrip) {
        LockSubject subject = new LogLockSubject(_ -> new DistantLog(log.open(), roundTrip));
        return DistantClient.of(subject.open(options), Duration.ZERO);
    }

    /** Delays only appends. A delay of each entry would limit the bandwidth, and the client would never catch up. */
    private record DistantLog(LogBackend target, Duration roundTrip) implements LogBackend {
        @Override
        public long append(String entry) {
            LockSupport.parkNanos(roundTrip.toNanos());
            return target.append(entry);
        }

        @Override
        public Subscription follow(long from, Follower follower) {
            return target.follow(from, follower);
        }

        @Override
        public void save(Snapshot snapshot) {
            target.save(snapshot);
        }

        @Override
        public Optional<Snapshot> newest() {
            return target.newest();
        }

        @Override
        public long madeAt() {
            return target.madeAt();
        }

        @Override
        public Capabilities capabilities() {
            return target.capabilities();
        }

        @Override
        public void close() {
            target.close();
        }
    }
}

package io.locker.versioned;

import io.locker.LockerOptions;
import io.locker.spi.TimeSource;
import io.locker.spi.VersionedStore;
import io.locker.testkit.ForwardingVersionedStore;
import io.locker.testkit.contract.LockSubject;
import io.locker.testkit.contract.VersionedLockSubject;
import io.locker.testsupport.progress.DistantClient;
import io.locker.testsupport.progress.ProgressContract;
import io.locker.testsupport.versioned.MemoryVersionedServer;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Tag;

/** The progress contract on a versioned store in memory that has neither a clock nor a change feed. */
@Tag("ci")
final class VersionedProgressTest extends ProgressContract {
    private final MemoryVersionedServer server = new MemoryVersionedServer(TimeSource.system());

    @Override
    protected DistantClient open(LockerOptions options, Duration roundTrip) {
        LockSubject subject = new VersionedLockSubject(time -> new DistantStore(server.connect(time), roundTrip));
        return DistantClient.of(subject.open(options), Duration.ZERO);
    }

    /** The distance lies below the adapter, between its read and its write. */
    private static final class DistantStore extends ForwardingVersionedStore {
        private final Duration roundTrip;

        DistantStore(VersionedStore target, Duration roundTrip) {
            super(target);
            this.roundTrip = roundTrip;
        }

        @Override
        public Optional<Item> get(String key, Duration timeout) {
            LockSupport.parkNanos(roundTrip.toNanos());
            return super.get(key, timeout);
        }

        @Override
        public Optional<String> put(Put put, Duration timeout) {
            LockSupport.parkNanos(roundTrip.toNanos());
            return super.put(put, timeout);
        }
    }
}

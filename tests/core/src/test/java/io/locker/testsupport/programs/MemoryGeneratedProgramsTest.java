package io.locker.testsupport.programs;

import io.locker.LockerOptions;
import io.locker.memory.MemoryBackendProvider;
import io.locker.memory.MemoryLog;
import io.locker.spi.Backend;
import io.locker.spi.BackendProvider.OpenRequest;
import io.locker.spi.BackendUri;
import io.locker.spi.LogBackend;
import io.locker.spi.PartitionedLog;
import io.locker.spi.StoreBackend;
import io.locker.spi.TimeSource;
import io.locker.testkit.contract.LockSubject;
import io.locker.testkit.contract.LogLockSubject;
import io.locker.testkit.contract.ServiceLockSubject;
import io.locker.testkit.contract.StoreLockSubject;
import io.locker.testkit.contract.VersionedLockSubject;
import io.locker.testkit.service.MemoryService;
import io.locker.testsupport.versioned.MemoryVersionedServer;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;

/** Generated programs on each kind of backend in memory. */
@Tag("ci")
@Tag("alone")
final class MemoryGeneratedProgramsTest {
    private static final TimeSource TIME = TimeSource.system();

    private static Backend open(String address, LockerOptions options) {
        return new MemoryBackendProvider()
                .open(new OpenRequest(BackendUri.parse(address), options.requestTimeout(), TIME));
    }

    @Nested
    final class Store extends GeneratedProgramsContract {
        @Override
        protected LockSubject newSubject() {
            String address = "memory:" + UUID.randomUUID();
            return new StoreLockSubject(options -> (StoreBackend) open(address, options));
        }
    }

    @Nested
    final class VersionedStore extends GeneratedProgramsContract {
        @Override
        protected LockSubject newSubject() {
            return new VersionedLockSubject(new MemoryVersionedServer(
                    TIME,
                    MemoryVersionedServer.Feature.CLOCK,
                    MemoryVersionedServer.Feature.VALUE_FEED,
                    MemoryVersionedServer.Feature.BULK_WRITES));
        }
    }

    @Nested
    final class Service extends GeneratedProgramsContract {
        @Override
        protected LockSubject newSubject() {
            MemoryService service = new MemoryService(TIME);
            return new ServiceLockSubject(options -> service.open()) {
                @Override
                public void close() {
                    service.close();
                }
            };
        }
    }

    @Nested
    final class Log extends GeneratedProgramsContract {
        @Override
        protected LockSubject newSubject() {
            String address = "memory-log:" + UUID.randomUUID();
            return new LogLockSubject(options -> (LogBackend) open(address, options)) {
                @Override
                public Optional<String> address() {
                    return Optional.of(address);
                }
            };
        }
    }

    @Nested
    final class Partitions extends GeneratedProgramsContract {
        @Override
        protected LockSubject newSubject() {
            List<MemoryLog> logs =
                    Stream.generate(() -> new MemoryLog(TIME)).limit(3).toList();
            return LogLockSubject.of(options ->
                    PartitionedLog.of(logs.stream().map(MemoryLog::open).toList()));
        }
    }
}

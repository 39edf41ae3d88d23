package io.locker.versioned;

import io.locker.memory.VirtualTime;
import io.locker.spi.BackendProvider.OpenRequest;
import io.locker.spi.BackendUri;
import io.locker.spi.StoreBackend;
import io.locker.spi.TimeSource;
import io.locker.testkit.StoreContract;
import io.locker.testkit.StoreSubject;
import io.locker.testkit.VersionedStoreContract;
import io.locker.testkit.VersionedStoreSubject;
import io.locker.testsupport.versioned.MemoryVersionedServer;
import io.locker.testsupport.versioned.MemoryVersionedServer.Feature;
import java.time.Duration;
import org.junit.jupiter.api.Nested;

/** Runs the contracts of stores on a versioned store in memory. */
final class MemoryVersionedStoreTest {
    @Nested
    class Operations extends VersionedStoreContract {
        @Override
        protected VersionedStoreSubject createSubject() {
            return new MemoryVersionedServer(TimeSource.system(), Feature.CLOCK, Feature.FEED);
        }
    }

    @Nested
    class OperationsWithClockOnRequestAndBulkWrites extends VersionedStoreContract {
        @Override
        protected VersionedStoreSubject createSubject() {
            return new MemoryVersionedServer(TimeSource.system(), Feature.CLOCK_ON_REQUEST, Feature.BULK_WRITES);
        }
    }

    @Nested
    class WithClockFeedAndBulkWrites extends StoreContract {
        @Override
        protected StoreSubject newSubject() {
            return subject(Feature.CLOCK, Feature.VALUE_FEED, Feature.BULK_WRITES);
        }
    }

    @Nested
    class WithoutClockAndFeed extends StoreContract {
        @Override
        protected StoreSubject newSubject() {
            return subject();
        }
    }

    private static StoreSubject subject(Feature... features) {
        VirtualTime time = new VirtualTime();
        MemoryVersionedServer server = new MemoryVersionedServer(time, features);
        OpenRequest request = new OpenRequest(BackendUri.parse("test:store"), Duration.ofSeconds(5), time);
        return new StoreSubject() {
            @Override
            public StoreBackend open() {
                return VersionedBackend.open(server.connect(time), request);
            }

            @Override
            public void pass(Duration by) {
                time.advance(by);
            }

            @Override
            public void close() {}
        };
    }
}

package io.locker.memory;

import io.locker.LockerOptions;
import io.locker.spi.BackendProvider.OpenRequest;
import io.locker.spi.BackendUri;
import io.locker.spi.StoreBackend;
import io.locker.testkit.contract.LockSubject;
import io.locker.testkit.contract.StoreLockSubject;
import io.locker.testsupport.progress.DistantClient;
import io.locker.testsupport.progress.ProgressContract;
import java.time.Duration;
import java.util.UUID;
import org.junit.jupiter.api.Tag;

/** The progress contract on a store in memory. */
@Tag("ci")
final class MemoryProgressTest extends ProgressContract {
    private final BackendUri address = BackendUri.parse("memory:" + UUID.randomUUID());
    private final LockSubject subject = new StoreLockSubject(options -> (StoreBackend)
            new MemoryBackendProvider().open(new OpenRequest(address, options.requestTimeout(), options.time())));

    @Override
    protected DistantClient open(LockerOptions options, Duration roundTrip) {
        return DistantClient.of(subject.open(options), roundTrip);
    }
}

package io.locker.memory;

import io.locker.LockerOptions;
import io.locker.spi.BackendProvider.OpenRequest;
import io.locker.spi.BackendUri;
import io.locker.spi.StoreBackend;
import io.locker.spi.TimeSource;
import io.locker.testkit.SkippingTime;
import io.locker.testkit.contract.LockContract;
import io.locker.testkit.contract.LockSubject;
import io.locker.testkit.contract.StoreLockSubject;
import java.util.concurrent.atomic.AtomicLong;

final class MemoryLockContractTest extends LockContract {
    private static final AtomicLong STORES = new AtomicLong();

    private final SkippingTime time = new SkippingTime();

    @Override
    protected TimeSource clock() {
        return time;
    }

    @Override
    protected LockSubject newSubject() {
        BackendUri uri = BackendUri.parse("memory:contract-" + STORES.incrementAndGet());
        return new StoreLockSubject(options -> open(uri, options));
    }

    private StoreBackend open(BackendUri uri, LockerOptions options) {
        return (StoreBackend) new MemoryBackendProvider().open(new OpenRequest(uri, options.requestTimeout(), time));
    }
}

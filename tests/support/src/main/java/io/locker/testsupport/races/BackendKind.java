package io.locker.testsupport.races;

import io.locker.memory.MemoryBackendProvider;
import io.locker.memory.MemoryLog;
import io.locker.spi.Backend;
import io.locker.spi.BackendProvider.OpenRequest;
import io.locker.spi.BackendUri;
import io.locker.spi.TimeSource;
import io.locker.testkit.service.MemoryService;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

/** The three kinds of backend, each in memory. */
enum BackendKind {
    STORE,
    LOG,
    SERVICE;

    private static final AtomicLong STORES = new AtomicLong();

    /** An empty backend that several clients can share. */
    record Instance(Supplier<Backend> connections, Runnable stop) {}

    Instance start(TimeSource time) {
        return switch (this) {
            case STORE -> {
                BackendUri uri = BackendUri.parse("memory:race-" + STORES.incrementAndGet());
                OpenRequest request = new OpenRequest(uri, Race.REQUEST_TIMEOUT, time);
                yield new Instance(() -> new MemoryBackendProvider().open(request), () -> {});
            }
            case LOG -> new Instance(new MemoryLog(time)::open, () -> {});
            case SERVICE -> {
                MemoryService service = new MemoryService(time);
                yield new Instance(service::open, service::close);
            }
        };
    }
}

package io.locker.versioned;

import io.locker.spi.BackendProvider.OpenRequest;
import io.locker.spi.StoreBackend;
import io.locker.spi.VersionedStore;

/** Opens backends for a simulated clock on which pauses end. They pause as in production, but start no threads. */
public final class CallerThreadBackend {
    private CallerThreadBackend() {}

    /** Opens a backend that sends each request on its caller's thread. */
    public static StoreBackend open(VersionedStore store, OpenRequest request) {
        VersionedStoreAdapter adapter =
                new VersionedStoreAdapter(store, request, new Timing(request.time(), request.requestTimeout(), true));
        adapter.setUp();
        return adapter;
    }
}

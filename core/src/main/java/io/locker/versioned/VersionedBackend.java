package io.locker.versioned;

import io.locker.api.BackendUnavailableException;
import io.locker.internal.setup.NotSetUp;
import io.locker.spi.BackendProvider;
import io.locker.spi.BackendProvider.OpenRequest;
import io.locker.spi.Checkup;
import io.locker.spi.StoreBackend;
import io.locker.spi.VersionedStore;
import java.util.Objects;

/** Implements the methods of a {@link BackendProvider} for a {@link VersionedStore}. */
public final class VersionedBackend {
    private VersionedBackend() {}

    /**
     * Opens a backend, after testing that the server enforces the conditions of writes. Blocks for at most the request
     * timeout per request, and retries after a transient failure.
     *
     * @param store the store, which is closed with the backend, or at once if this method fails
     * @param request the request timeout and the clock to use; the address only appears in messages, without secrets
     * @return the backend, to be closed by the caller
     * @throws BackendUnavailableException if the server cannot be reached, or ignores a condition; a retry is safe
     */
    public static StoreBackend open(VersionedStore store, OpenRequest request) {
        return open(store, request, true);
    }

    /**
     * Opens a backend for a tool that inspects locks, without writing. The server's conditions are tested before the
     * first write, if there is one. Blocks for at most the request timeout per request.
     *
     * @param store the store, which is closed with the backend, or at once if this method fails
     * @param request as for {@link #open}
     * @return the backend, to be closed by the caller
     * @throws BackendUnavailableException if the server cannot be reached, or no client has opened this store; a retry
     *     is safe
     */
    public static StoreBackend openExisting(VersionedStore store, OpenRequest request) {
        return open(store, request, false);
    }

    private static StoreBackend open(VersionedStore store, OpenRequest request, boolean setsUp) {
        Objects.requireNonNull(store, "store");
        VersionedStore limited = store;
        try {
            Timing timing = Timing.of(Objects.requireNonNull(request, "request"));
            limited = PlainStore.limit(store, PlainStore.newRunner(request), timing);
            VersionedStoreAdapter adapter = new VersionedStoreAdapter(limited, request, timing);
            if (setsUp) {
                adapter.setUp();
            } else if (!adapter.isSetUp()) {
                throw notSetUp("address=" + request.uri());
            }
            return adapter;
        } catch (RuntimeException | Error e) {
            limited.close();
            throw e;
        }
    }

    /**
     * Runs the checks of {@code locker doctor} that all versioned stores share: the conditions of writes, the rights to
     * all four operations, the clock and the change feed. It writes temporary keys, also from several threads at once,
     * and deletes them again.
     *
     * @param store the store, which stays open
     * @param request as for {@link #open}
     * @param checkup the checkup that receives the results
     * @throws io.locker.api.LockException if the server cannot be reached; a retry is safe
     */
    public static void examine(VersionedStore store, OpenRequest request, Checkup checkup) {
        Objects.requireNonNull(store, "store");
        try (StoreRunner runner = PlainStore.newRunner(Objects.requireNonNull(request, "request"))) {
            Timing timing = Timing.of(request);
            new StoreExaminer(PlainStore.limit(store, runner, timing), timing, checkup).examine();
        }
    }

    /**
     * Returns the failure of {@link BackendProvider#openExisting} for a store whose table is missing.
     *
     * @param fields {@code key=value} fields that say where the client looked, without secrets
     * @return the exception to throw, which Locker's tools recognize
     */
    public static BackendUnavailableException notSetUp(String fields) {
        return NotSetUp.error(fields);
    }
}

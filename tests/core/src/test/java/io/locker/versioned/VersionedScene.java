package io.locker.versioned;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.api.LockName;
import io.locker.memory.VirtualTime;
import io.locker.spi.BackendProvider.OpenRequest;
import io.locker.spi.BackendUri;
import io.locker.spi.LockRecord;
import io.locker.spi.StoreBackend;
import io.locker.spi.StoreSessions.NewSession;
import io.locker.spi.Swap;
import io.locker.spi.TimeSource;
import io.locker.spi.VersionedStore;
import io.locker.testkit.WakeRecorder;
import io.locker.testsupport.versioned.MemoryVersionedServer;
import io.locker.testsupport.versioned.MemoryVersionedServer.Feature;
import java.time.Duration;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A versioned store in memory and its clients, on a manual clock. */
final class VersionedScene {
    static final LockName NAME = new LockName("orders");
    static final Duration LEASE = Duration.ofSeconds(30);

    final VirtualTime time = new VirtualTime();
    final OpenRequest request = new OpenRequest(BackendUri.parse("test://user:secret@host"), Duration.ofDays(9), time);
    final MemoryVersionedServer server;

    VersionedScene(Feature... features) {
        server = new MemoryVersionedServer(time, features);
    }

    /** Returns a view of the clock whose timers never fire. */
    TimeSource withoutTimers() {
        return new TimeSource() {
            @Override
            public long nanos() {
                return time.nanos();
            }

            @Override
            public Timer at(long atNanos, Runnable task) {
                return () -> {};
            }
        };
    }

    VersionedStore connect() {
        return server.connect(time);
    }

    StoreBackend open() {
        return open(connect());
    }

    StoreBackend open(VersionedStore store) {
        return VersionedBackend.open(store, request);
    }

    Locker locker() {
        return locker(connect());
    }

    /** Opens a client with a lease of one hour. */
    Locker locker(VersionedStore store) {
        return Locker.using(
                open(store),
                LockerOptions.defaults().withLease(Duration.ofHours(1)).withTime(time));
    }

    /** Opens a client with a session that gets no heartbeats by itself. */
    StoreBackend openWithSession(String session, Duration lease) {
        StoreBackend backend = open();
        backend.sessions().open(new NewSession(session, lease, "holder"), new WakeRecorder());
        return backend;
    }

    /** Replaces the document, whatever it is. */
    static LockRecord write(StoreBackend backend, LockName name, @Nullable String document) {
        Swap swap = new Swap(name, backend.read(name).revision(), document, Swap.Taken.NOTHING, Set.of());
        return backend.compareAndSet(swap).record();
    }
}

package io.locker.ui.model;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.locker.Locker;
import io.locker.api.FencingToken;
import io.locker.api.LockName;
import io.locker.api.LockStatus;
import io.locker.client.BreakReasons;
import io.locker.spi.Capability;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A lock source that reads any backend through a client, which is opened on demand. */
public final class ClientSource implements LockSource {
    private final String address;
    private final Supplier<Locker> opener;
    private final ReentrantLock mutex = new ReentrantLock();

    @GuardedBy("mutex")
    private @Nullable Locker client;

    private volatile boolean hasQueues = true;

    /** Creates a source. No I/O. The opener returns a new client on each call, and this source closes it. */
    public ClientSource(String address, Supplier<Locker> opener) {
        this.address = address;
        this.opener = opener;
    }

    @Override
    public String address() {
        return address;
    }

    @Override
    public List<LockName> names(String after, int limit) {
        return client().names("", after, limit);
    }

    @Override
    public List<LockStatus> statusOf(List<LockName> names) {
        return client().statusOf(names);
    }

    @Override
    public boolean hasClock() {
        return client().capabilities().has(Capability.STORE_TIME);
    }

    @Override
    public boolean hasQueues() {
        return hasQueues;
    }

    @Override
    public Optional<String> breakReason(LockName name, FencingToken token) {
        mutex.lock();
        try {
            return Optional.ofNullable(client).flatMap(open -> BreakReasons.of(open.lock(name.value()), token));
        } finally {
            mutex.unlock();
        }
    }

    @Override
    public boolean breakHolds(LockName name, String reason, FencingToken token) {
        return client().lock(name.value()).breakHolds(reason, token).isPresent();
    }

    private Locker client() {
        mutex.lock();
        try {
            if (client == null) {
                client = opener.get();
                hasQueues = client.capabilities().has(Capability.FIFO);
            }
            return client;
        } finally {
            mutex.unlock();
        }
    }

    @Override
    public void close() {
        Locker open;
        mutex.lock();
        try {
            open = client;
            client = null;
        } finally {
            mutex.unlock();
        }
        if (open != null) {
            open.close();
        }
    }
}

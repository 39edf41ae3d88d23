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
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A lock source that reads any backend through a client, which is opened on demand. */
public final class ClientSource implements LockSource {
    private final String address;
    private final Supplier<Locker> opener;
    private final Object mutex = new Object();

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
        synchronized (mutex) {
            return Optional.ofNullable(client).flatMap(open -> BreakReasons.of(open.lock(name.value()), token));
        }
    }

    @Override
    public boolean breakHolds(LockName name, String reason, FencingToken token) {
        return client().lock(name.value()).breakHolds(reason, token).isPresent();
    }

    private Locker client() {
        synchronized (mutex) {
            if (client == null) {
                client = opener.get();
                hasQueues = client.capabilities().has(Capability.FIFO);
            }
            return client;
        }
    }

    @Override
    public void close() {
        Locker open;
        synchronized (mutex) {
            open = client;
            client = null;
        }
        if (open != null) {
            open.close();
        }
    }
}

package io.locker.test;

import io.locker.api.BackendUnavailableException;
import io.locker.api.LockName;
import io.locker.spi.Capabilities;
import io.locker.spi.LockRecord;
import io.locker.spi.StoreBackend;
import io.locker.spi.StoreSessions;
import io.locker.spi.Swap;
import io.locker.spi.SwapResult;
import io.locker.spi.TimeSource;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;

/** A view of a store whose requests about locks can be delayed or refused. */
final class UnreliableStore implements StoreBackend {
    private final StoreBackend store;
    private final TimeSource clock;
    private final AtomicReference<Delay> delay = new AtomicReference<>(new Delay(0, new CompletableFuture<>()));
    private volatile boolean refusing;

    private record Delay(long nanos, CompletableFuture<Boolean> lifted) {}

    UnreliableStore(StoreBackend store, TimeSource clock) {
        this.store = store;
        this.clock = clock;
    }

    /** Sets the delay of later requests, and lets those go that wait now. */
    void delay(Duration time) {
        delay.getAndSet(new Delay(time.toNanos(), new CompletableFuture<>()))
                .lifted()
                .complete(true);
    }

    void refuse(boolean refusing) {
        this.refusing = refusing;
    }

    private StoreBackend reach() {
        Delay present = Objects.requireNonNull(delay.get());
        clock.await(clock.nanos() + present.nanos(), present.lifted());
        if (refusing) {
            throw new BackendUnavailableException("The request failed because the test called refuseRequests().", null);
        }
        return store;
    }

    @Override
    public LockRecord read(LockName name) {
        return reach().read(name);
    }

    @Override
    public LockRecord post(LockName name, List<String> requests, Set<String> wake) {
        return reach().post(name, requests, wake);
    }

    @Override
    public SwapResult compareAndSet(Swap swap) {
        return reach().compareAndSet(swap);
    }

    @Override
    public List<LockName> names(String prefix, String after, int limit) {
        return reach().names(prefix, after, limit);
    }

    /** Only the test ends a refusal, and its thread may be the one that waits. */
    @Override
    public boolean recoversFromOutages() {
        return false;
    }

    @Override
    public StoreSessions sessions() {
        return store.sessions();
    }

    @Override
    public Capabilities capabilities() {
        return store.capabilities();
    }

    @Override
    public void close() {
        // The other client of the store closes it.
    }
}

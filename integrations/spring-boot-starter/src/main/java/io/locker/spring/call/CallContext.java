package io.locker.spring.call;

import io.locker.Locker;
import io.locker.spring.hold.LockRequest;
import io.locker.spring.hold.PoolDeadlocks;
import io.locker.spring.hold.ThreadHolds;
import io.locker.spring.method.LockedMethod;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** What all calls in one application context share. The beans are looked up at their first use. */
public final class CallContext {
    private final Supplier<Locker> locker;
    private final Supplier<ThreadHolds> threads;
    private final PoolDeadlocks poolDeadlocks = new PoolDeadlocks(Stages.THREADS);
    private final CompletableFuture<Boolean> closed = new CompletableFuture<>();

    public CallContext(Supplier<Locker> locker, Supplier<ThreadHolds> threads) {
        this.locker = remembered(locker);
        this.threads = remembered(threads);
    }

    /** Takes no lock, for which an event loop might have to wait. Threads that race find the same bean. */
    private static <T> Supplier<T> remembered(Supplier<T> lookup) {
        AtomicReference<@Nullable T> known = new AtomicReference<>();
        return () -> {
            T bean = known.get();
            if (bean == null) {
                bean = lookup.get();
                known.set(bean);
            }
            return bean;
        };
    }

    public Locker locker() {
        return locker.get();
    }

    public ThreadHolds threads() {
        return threads.get();
    }

    /** Completes when the application context has destroyed its beans. */
    public CompletableFuture<Boolean> closed() {
        return closed;
    }

    /** Returns the locks that a call with these arguments needs, without entering them. */
    public CallHolds holdsFor(LockedMethod method, @Nullable Object[] arguments) {
        return holdsOf(method, method.requestsFor(arguments, locker()));
    }

    public CallHolds holdsOf(LockedMethod method, List<LockRequest> requests) {
        return new CallHolds(method, requests, threads(), poolDeadlocks);
    }
}

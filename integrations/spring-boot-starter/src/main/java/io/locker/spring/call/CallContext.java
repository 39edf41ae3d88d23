package io.locker.spring.call;

import io.locker.Locker;
import io.locker.spring.hold.LockRequest;
import io.locker.spring.hold.PoolDeadlocks;
import io.locker.spring.hold.ThreadHolds;
import io.locker.spring.method.LockedMethod;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.util.function.SingletonSupplier;

/** What all calls in one application context share. The beans are looked up at their first use. */
public final class CallContext {
    private final SingletonSupplier<Locker> locker;
    private final SingletonSupplier<ThreadHolds> threads;
    private final PoolDeadlocks poolDeadlocks = new PoolDeadlocks(Stages.THREADS);

    public CallContext(Supplier<Locker> locker, Supplier<ThreadHolds> threads) {
        this.locker = SingletonSupplier.of(locker);
        this.threads = SingletonSupplier.of(threads);
    }

    public Locker locker() {
        return locker.obtain();
    }

    public ThreadHolds threads() {
        return threads.obtain();
    }

    /** Returns the locks that a call with these arguments needs, without entering them. */
    public CallHolds holdsFor(LockedMethod method, @Nullable Object[] arguments) {
        return holdsOf(method, method.requestsFor(arguments, locker()));
    }

    public CallHolds holdsOf(LockedMethod method, List<LockRequest> requests) {
        return new CallHolds(method, requests, threads(), poolDeadlocks);
    }
}

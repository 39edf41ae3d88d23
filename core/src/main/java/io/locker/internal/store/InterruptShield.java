package io.locker.internal.store;

import io.locker.internal.concurrent.DaemonThreads;
import io.locker.internal.concurrent.Futures;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Protects I/O that serves other callers from an interrupt of the current thread. Interrupting a virtual thread closes
 * the socket on which it is blocked, whereas a platform thread stays blocked.
 */
final class InterruptShield {
    /** Idle threads end soon, so there is nothing to close. */
    private final ThreadPoolExecutor threads;

    /** Creates a shield whose calls wait in order while {@code maxThreads} others are running. */
    InterruptShield(String threadName, int maxThreads) {
        threads = new ThreadPoolExecutor(
                maxThreads,
                maxThreads,
                1,
                TimeUnit.SECONDS,
                new LinkedBlockingQueue<>(),
                DaemonThreads.factory(threadName));
        threads.allowCoreThreadTimeOut(true);
    }

    /** Runs a call on this thread, or on a platform thread if this one is virtual. An interrupt stays pending. */
    <T> T call(Supplier<T> call) {
        if (!Thread.currentThread().isVirtual()) {
            return call.get();
        }
        return Futures.join(CompletableFuture.supplyAsync(call, threads));
    }
}

package io.locker.spring.call;

import io.locker.internal.concurrent.DaemonThreads;
import java.util.concurrent.Executor;

/**
 * Runs the application's code after a grant, a loss or a release. That code must not block the client's only callback
 * thread, and must not wait for a pool that the application can fill with waiters for the same lock. The common pool
 * would also give it the class loader of the system, and the thread-local values of an earlier caller.
 */
public final class Stages {
    /** Has no queue. Idle threads end soon. */
    static final Executor THREADS = DaemonThreads.cachedPool(2, DaemonThreads.factory("locker-future"));

    private Stages() {}

    /** Returns an executor whose tasks start at once, with the context class loader of the calling thread. */
    public static Executor forCaller() {
        ClassLoader loader = Thread.currentThread().getContextClassLoader();
        return task -> THREADS.execute(() -> {
            Thread.currentThread().setContextClassLoader(loader);
            task.run();
        });
    }
}

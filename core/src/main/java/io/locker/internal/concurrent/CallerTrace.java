package io.locker.internal.concurrent;

import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.FutureTask;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * Carries the current trace to one later task, if a tracing agent is present.
 *
 * <p>An agent notes the trace on each {@code Runnable} that is offered to a pool, and resumes it in the next call of
 * {@code run}. So an instance is offered to a pool that discards it, and is run when its task is known.
 */
public final class CallerTrace implements Runnable {
    private static final ThreadPoolExecutor DISCARDING = new ThreadPoolExecutor(
            0, 1, 1, TimeUnit.SECONDS, new SynchronousQueue<>(), new ThreadPoolExecutor.DiscardPolicy());

    static {
        DISCARDING.shutdown();
    }

    private volatile @Nullable Runnable task;

    private CallerTrace() {}

    /** Returns an executor for a single task, which the given executor runs in the trace that is current now. */
    public static Executor on(Executor executor) {
        CallerTrace trace = new CallerTrace();
        DISCARDING.execute(trace);
        return task -> {
            trace.task = task;
            executor.execute(trace);
        };
    }

    /** Returns a computation whose first call runs in the trace that is current now. Calls may overlap. */
    public static <T> Callable<T> around(Callable<T> computation) {
        Executor inTrace = on(Runnable::run);
        AtomicBoolean called = new AtomicBoolean();
        return () -> {
            if (called.getAndSet(true)) {
                return computation.call();
            }
            FutureTask<T> first = new FutureTask<>(computation);
            inTrace.execute(first);
            try {
                return first.get();
            } catch (ExecutionException e) {
                if (e.getCause() instanceof Error error) {
                    throw error;
                }
                throw e.getCause() instanceof Exception failure ? failure : e;
            }
        };
    }

    @Override
    public void run() {
        Objects.requireNonNull(task).run();
    }
}

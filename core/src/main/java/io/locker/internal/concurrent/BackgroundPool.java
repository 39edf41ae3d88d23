package io.locker.internal.concurrent;

import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A pool whose tasks belong to no trace, and whose threads end when idle.
 *
 * <p>A tracing agent notes the current trace on the object that is passed to {@code execute}, and resumes the trace
 * inside that object's {@code run}. Background tasks start each other, so one request's trace would never end. This
 * pool therefore passes an envelope, and takes the task out before {@code run} is called. {@link CallerTrace} lets a
 * task stay in the trace of the caller that waits for it.
 */
public final class BackgroundPool extends ThreadPoolExecutor {

    private BackgroundPool(int core, int max, Duration idle, BlockingQueue<Runnable> queue, ThreadFactory threads) {
        super(core, max, idle.toNanos(), TimeUnit.NANOSECONDS, queue, threads);
        allowCoreThreadTimeOut(true);
    }

    /** Returns a pool that queues its tasks while the given number of threads are busy. */
    public static ThreadPoolExecutor bounded(int size, Duration idle, ThreadFactory threads) {
        return new BackgroundPool(size, size, idle, new LinkedBlockingQueue<>(), threads);
    }

    /** Returns a pool that starts a thread whenever none is idle. */
    public static ThreadPoolExecutor onDemand(Duration idle, ThreadFactory threads) {
        return new BackgroundPool(0, Integer.MAX_VALUE, idle, new SynchronousQueue<>(), threads);
    }

    @Override
    public void execute(Runnable task) {
        super.execute(new Envelope(Objects.requireNonNull(task, "task")));
    }

    @Override
    protected void beforeExecute(Thread thread, Runnable next) {
        if (next instanceof Envelope envelope) {
            envelope.open();
        }
    }

    private static final class Envelope implements Runnable {
        private @Nullable Runnable task;

        Envelope(Runnable task) {
            this.task = task;
        }

        void open() {
            Runnable unopened = task;
            task = null;
            if (unopened != null) {
                unopened.run();
            }
        }

        /** Has something left to do only if an agent has hidden the envelope in an object of its own. */
        @Override
        public void run() {
            open();
        }
    }
}

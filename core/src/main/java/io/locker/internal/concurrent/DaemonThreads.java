package io.locker.internal.concurrent;

import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Creates Locker's background threads. Such a thread serves many callers, so it does not inherit the thread-local
 * values of the caller that happens to start it.
 */
public final class DaemonThreads {
    private DaemonThreads() {}

    /** Returns a daemon thread that has not been started. */
    public static Thread create(String name, Runnable task) {
        Thread thread = new Thread(null, task, name, 0, false);
        thread.setDaemon(true);
        return thread;
    }

    /** Starts a daemon thread and returns it. */
    public static Thread start(String name, Runnable task) {
        Thread thread = create(name, task);
        thread.start();
        return thread;
    }

    /** Returns a factory of daemon threads named {@code prefix-1}, {@code prefix-2} and so on. */
    public static ThreadFactory factory(String prefix) {
        AtomicInteger number = new AtomicInteger();
        return task -> create(prefix + "-" + number.incrementAndGet(), task);
    }

    /** Returns a pool without a queue, which starts a thread whenever none is idle, and ends idle ones. */
    public static ThreadPoolExecutor cachedPool(long idleSeconds, ThreadFactory threads) {
        return new ThreadPoolExecutor(
                0, Integer.MAX_VALUE, idleSeconds, TimeUnit.SECONDS, new SynchronousQueue<>(), threads);
    }
}

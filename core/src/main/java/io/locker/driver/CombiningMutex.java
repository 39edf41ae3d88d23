package io.locker.driver;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;

/**
 * Lets one thread at a time do something with a state machine, and then hand on what came of it.
 *
 * <p>What is posted waits for nobody: whoever has the guard does it before he goes, so that many threads who want
 * something at a time do not stand in line. An act that is posted when its owner has looked for the last time, and has
 * not let the guard go yet, would be left to nobody. So he looks once more after that; and whoever posts later finds
 * the guard free.
 */
final class CombiningMutex {
    private final ReentrantLock lock = new ReentrantLock();
    private final Queue<Runnable> posted = new ConcurrentLinkedQueue<>();
    private final Runnable afterwards;

    /** Takes what is done after each act, still under the guard. */
    CombiningMutex(Runnable afterwards) {
        this.afterwards = afterwards;
    }

    /** Does something now, after what was posted before. */
    <T> T with(Supplier<T> act) {
        lock.lock();
        try {
            doPosted();
            T result = act.get();
            afterwards.run();
            return result;
        } finally {
            lock.unlock();
            doPostedIfFree();
        }
    }

    /** Does something now that gives nothing. */
    void with(Runnable act) {
        lock.lock();
        try {
            doPosted();
            act.run();
            afterwards.run();
        } finally {
            lock.unlock();
            doPostedIfFree();
        }
    }

    /** Does something soon: on this thread, or on the one that has the guard. It must not fail. */
    void post(Runnable act) {
        posted.add(act);
        doPostedIfFree();
    }

    private void doPostedIfFree() {
        while (!posted.isEmpty() && lock.tryLock()) {
            try {
                doPosted();
                afterwards.run();
            } finally {
                lock.unlock();
            }
        }
    }

    private void doPosted() {
        for (Runnable act = posted.poll(); act != null; act = posted.poll()) {
            act.run();
        }
    }
}

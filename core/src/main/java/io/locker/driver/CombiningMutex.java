package io.locker.driver;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;

/**
 * A mutex that lets one thread at a time act on a state machine, and then dispatches the results.
 *
 * <p>Posting an action never blocks: the thread that holds the mutex runs it before unlocking, so that concurrent
 * callers do not queue. An action that is posted between that thread's last check and its unlock would be missed. The
 * thread therefore checks once more after unlocking; a later poster finds the mutex free.
 */
final class CombiningMutex {
    private final ReentrantLock lock = new ReentrantLock();
    private final Queue<Runnable> posted = new ConcurrentLinkedQueue<>();
    private final Runnable afterwards;

    /** Creates a mutex with a task that runs after each action, while the mutex is still held. */
    CombiningMutex(Runnable afterwards) {
        this.afterwards = afterwards;
    }

    /** Runs an action now, after all previously posted actions. */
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

    /** Runs an action that has no result. */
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

    /** Runs an action on this thread, or on the thread that holds the mutex. The action must not throw. */
    void post(Runnable act) {
        posted.add(act);
        doPostedIfFree();
    }

    /** Returns the result of a test, or true at once if another thread holds the mutex. */
    boolean isBusyOr(Supplier<Boolean> test) {
        if (!lock.tryLock()) {
            return true;
        }
        try {
            return with(test);
        } finally {
            lock.unlock();
            doPostedIfFree();
        }
    }

    private void doPostedIfFree() {
        while (!posted.isEmpty() && lock.tryLock()) {
            try {
                doPosted();
            } finally {
                lock.unlock();
            }
        }
    }

    /** Dispatches the results too, or the next action could withdraw a claim that a posted release has just granted. */
    private void doPosted() {
        if (posted.isEmpty()) {
            return;
        }
        for (Runnable act = posted.poll(); act != null; act = posted.poll()) {
            act.run();
        }
        afterwards.run();
    }
}

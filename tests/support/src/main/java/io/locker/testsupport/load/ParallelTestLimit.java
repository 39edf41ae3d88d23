package io.locker.testsupport.load;

import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/**
 * How many tests may run at once. The limit rises step by step while the processors have room, and falls as tests end
 * while they have none. Safe for any thread.
 */
final class ParallelTestLimit {
    /** So many run even on a machine that others keep busy. */
    static final int AT_LEAST = 2;

    private final ReentrantLock lock = new ReentrantLock(true);
    private final Condition room = lock.newCondition();
    private int limit = AT_LEAST;
    private int running;

    /** Waits until one more test may run, and counts it. */
    void acquire() throws InterruptedException {
        lock.lock();
        try {
            while (!tryAcquire()) {
                room.await();
            }
        } finally {
            lock.unlock();
        }
    }

    /** Counts one more test if it may run now. */
    boolean tryAcquire() {
        lock.lock();
        try {
            if (running >= limit) {
                return false;
            }
            running++;
            return true;
        } finally {
            lock.unlock();
        }
    }

    /** A test has ended. */
    void release() {
        lock.lock();
        try {
            running--;
            if (running < limit) {
                room.signal();
            }
        } finally {
            lock.unlock();
        }
    }

    int running() {
        lock.lock();
        try {
            return running;
        } finally {
            lock.unlock();
        }
    }

    /** Takes one step. Only a limit that is reached rises, or a quiet time would let a crowd start at once. */
    void adjust(boolean overloaded) {
        lock.lock();
        try {
            if (overloaded) {
                limit = Math.max(AT_LEAST, Math.min(limit, running - 1));
            } else if (running >= limit) {
                limit = running + 1;
                room.signal();
            }
        } finally {
            lock.unlock();
        }
    }
}

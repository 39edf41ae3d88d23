package io.locker;

import io.locker.spi.TimeSource;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.Lock;

/**
 * A lock that acquires two locks as one, for a rolling migration from another lock library. Its holder excludes both
 * the instances that use only the old lock and those that use only the new one.
 *
 * <p>It always acquires the old lock first, so two bridges cannot deadlock. If it fails to acquire the new lock, it
 * releases the old one. A timeout covers both locks together. It is re-entrant if both locks are, and does not support
 * conditions.
 */
public final class BridgeLock implements Lock {
    private final Lock oldLock;
    private final Lock newLock;

    /**
     * Creates a lock that combines the two given locks. No I/O.
     *
     * @param oldLock the lock of the other library; its lease must also cover the wait for the new lock
     * @param newLock the new lock, such as {@link Locker#reentrantLock(String)}
     */
    public BridgeLock(Lock oldLock, Lock newLock) {
        this.oldLock = Objects.requireNonNull(oldLock, "oldLock");
        this.newLock = Objects.requireNonNull(newLock, "newLock");
    }

    private interface Attempt<E extends Exception> {
        boolean succeeds() throws E;
    }

    private <E extends Exception> boolean keepOldIf(Attempt<E> attempt) throws E {
        boolean both = false;
        try {
            both = attempt.succeeds();
            return both;
        } finally {
            if (!both) {
                oldLock.unlock();
            }
        }
    }

    @Override
    public void lock() {
        oldLock.lock();
        keepOldIf(() -> {
            newLock.lock();
            return true;
        });
    }

    @Override
    public void lockInterruptibly() throws InterruptedException {
        oldLock.lockInterruptibly();
        keepOldIf(() -> {
            newLock.lockInterruptibly();
            return true;
        });
    }

    @Override
    public boolean tryLock() {
        return oldLock.tryLock() && keepOldIf(newLock::tryLock);
    }

    @Override
    public boolean tryLock(long time, TimeUnit unit) throws InterruptedException {
        TimeSource clock = TimeSource.system();
        long giveUpAt = clock.nanos() + Math.max(0, unit.toNanos(time));
        return oldLock.tryLock(time, unit)
                && keepOldIf(() -> newLock.tryLock(Math.max(0, giveUpAt - clock.nanos()), TimeUnit.NANOSECONDS));
    }

    @Override
    public void unlock() {
        try {
            newLock.unlock();
        } finally {
            oldLock.unlock();
        }
    }

    @Override
    public Condition newCondition() {
        throw new UnsupportedOperationException("A distributed lock does not support conditions.");
    }
}

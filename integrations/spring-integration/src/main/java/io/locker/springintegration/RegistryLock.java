package io.locker.springintegration;

import io.locker.api.AcquireOptions;
import io.locker.api.LockName;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.Lock;
import org.jspecify.annotations.Nullable;

/**
 * The lock of one key. It has no state, so a thread may lock one instance and unlock another. The instances of one
 * registry and name are equal.
 */
class RegistryLock implements Lock {
    private final ThreadOwnedLocks locks;
    private final LockName name;
    private final AcquireOptions options;

    RegistryLock(ThreadOwnedLocks locks, Object key) {
        this(locks, locks.nameOf(key), locks.options());
    }

    private RegistryLock(ThreadOwnedLocks locks, LockName name, AcquireOptions options) {
        this.locks = locks;
        this.name = name;
        this.options = options;
    }

    Lock withMaxHold(Duration maxHold) {
        return new RegistryLock(locks, name, options.maxHold(maxHold));
    }

    @Override
    public void lock() {
        locks.enter(name, options, view -> {
            view.lock();
            return true;
        });
    }

    @Override
    public void lockInterruptibly() throws InterruptedException {
        locks.enter(name, options, view -> {
            view.lockInterruptibly();
            return true;
        });
    }

    @Override
    public boolean tryLock() {
        return locks.enter(name, options, Lock::tryLock);
    }

    @Override
    public boolean tryLock(long time, TimeUnit unit) throws InterruptedException {
        return locks.enter(name, options, view -> view.tryLock(time, unit));
    }

    @Override
    public void unlock() {
        locks.leave(name);
    }

    @Override
    public Condition newCondition() {
        throw new UnsupportedOperationException("A distributed lock does not support conditions. name=" + name);
    }

    @Override
    public final boolean equals(@Nullable Object other) {
        return other instanceof RegistryLock that && locks.equals(that.locks) && name.equals(that.name);
    }

    @Override
    public final int hashCode() {
        return name.hashCode();
    }
}

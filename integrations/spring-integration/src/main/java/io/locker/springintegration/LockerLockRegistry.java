package io.locker.springintegration;

import io.locker.Locker;
import io.locker.api.LockName;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.springframework.integration.support.locks.DistributedLock;
import org.springframework.integration.support.locks.ExpirableLockRegistry;

/**
 * A lock registry for Spring Integration 7 that stores its locks in Locker. A lock's name is the prefix and the key's
 * {@code toString()}, {@linkplain LockName#encode encoded} if necessary.
 *
 * <p>A lock behaves like {@link io.locker.api.DistributedLock#asJucLock()}, and all locks that one registry returns for
 * a key are equal, and count as the same lock. It is renewed until it is unlocked. An unlock by a thread that does not
 * hold it throws {@link IllegalMonitorStateException}. A time to live, specified when a thread first acquires the lock,
 * becomes the hold's {@code maxHold}.
 */
public final class LockerLockRegistry implements ExpirableLockRegistry<DistributedLock> {
    private final ThreadOwnedLocks locks;

    /**
     * Creates a registry. No I/O.
     *
     * @param locker the client; the registry does not close it
     * @param prefix the prefix of the lock names, such as {@code "orders/"}; at most 195 characters
     */
    public LockerLockRegistry(Locker locker, String prefix) {
        locks = new ThreadOwnedLocks(locker, prefix);
    }

    /** Does nothing, because the registry keeps no state for a lock that no thread holds. */
    @Override
    public void expireUnusedOlderThan(long age) {}

    @Override
    public DistributedLock obtain(Object lockKey) {
        return new LockWithTtl(locks, lockKey);
    }

    private static final class LockWithTtl extends RegistryLock implements DistributedLock {
        LockWithTtl(ThreadOwnedLocks locks, Object key) {
            super(locks, key);
        }

        @Override
        public void lock(Duration ttl) {
            withMaxHold(ttl).lock();
        }

        @Override
        public boolean tryLock(Duration waitTime, Duration ttl) throws InterruptedException {
            return withMaxHold(ttl).tryLock(TimeUnit.NANOSECONDS.convert(waitTime), TimeUnit.NANOSECONDS);
        }
    }
}

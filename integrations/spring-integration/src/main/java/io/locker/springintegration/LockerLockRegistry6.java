package io.locker.springintegration;

import io.locker.Locker;
import java.util.concurrent.locks.Lock;
import org.springframework.integration.support.locks.ExpirableLockRegistry;

/**
 * The {@link LockerLockRegistry} for Spring Integration 6.5, which has no time to live for a single lock.
 *
 * <p>Spring Integration 6.5 and 7 have separate registry classes, because {@code LockRegistry} has a type parameter
 * only in 7.
 */
@SuppressWarnings("rawtypes") // the interface has no type parameter in 6.5, and reflection fails on one too many
public final class LockerLockRegistry6 implements ExpirableLockRegistry {
    private final ThreadOwnedLocks locks;

    /**
     * Creates a registry. No I/O.
     *
     * @param locker the client; the registry does not close it
     * @param prefix the prefix of the lock names, such as {@code "orders/"}; at most 195 characters
     */
    public LockerLockRegistry6(Locker locker, String prefix) {
        locks = new ThreadOwnedLocks(locker, prefix);
    }

    /** Does nothing, because the registry keeps no state for a lock that no thread holds. */
    @Override
    public void expireUnusedOlderThan(long age) {}

    @Override
    public Lock obtain(Object lockKey) {
        return new RegistryLock(locks, lockKey);
    }
}

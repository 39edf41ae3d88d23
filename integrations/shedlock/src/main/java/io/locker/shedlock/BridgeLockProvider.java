package io.locker.shedlock;

import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import net.javacrumbs.shedlock.core.ExtensibleLockProvider;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.LockProvider;
import net.javacrumbs.shedlock.core.SimpleLock;

/**
 * A ShedLock provider that combines two others during a rolling deployment. A job runs only with both locks, so it
 * excludes instances that use only the old provider, and instances that use only the new one. The old lock is always
 * taken first.
 */
public final class BridgeLockProvider implements ExtensibleLockProvider {
    private final LockProvider oldProvider;
    private final LockProvider newProvider;

    /**
     * Creates a provider from two others. Its locks can be extended if the locks of both providers can.
     *
     * @param oldProvider the provider that is being replaced
     * @param newProvider the replacement, such as a {@link LockerLockProvider}
     */
    public BridgeLockProvider(LockProvider oldProvider, LockProvider newProvider) {
        this.oldProvider = Objects.requireNonNull(oldProvider, "oldProvider");
        this.newProvider = Objects.requireNonNull(newProvider, "newProvider");
    }

    @Override
    public Optional<SimpleLock> lock(LockConfiguration job) {
        return oldProvider.lock(job).flatMap(oldLock -> {
            Optional<SimpleLock> both = Optional.empty();
            try {
                both = newProvider.lock(job).map(newLock -> new BothLocks(Optional.of(oldLock), Optional.of(newLock)));
                return both;
            } finally {
                if (both.isEmpty()) {
                    oldLock.unlock();
                }
            }
        });
    }

    /** If only one lock can be extended, the job keeps that one until it unlocks: it may still be running. */
    private static final class BothLocks implements SimpleLock {
        private Optional<SimpleLock> oldLock;
        private Optional<SimpleLock> newLock;

        BothLocks(Optional<SimpleLock> oldLock, Optional<SimpleLock> newLock) {
            this.oldLock = oldLock;
            this.newLock = newLock;
        }

        @Override
        public Optional<SimpleLock> extend(Duration lockAtMostFor, Duration lockAtLeastFor) {
            oldLock = oldLock.flatMap(lock -> lock.extend(lockAtMostFor, lockAtLeastFor));
            newLock = newLock.flatMap(lock -> lock.extend(lockAtMostFor, lockAtLeastFor));
            return oldLock.isPresent() && newLock.isPresent() ? Optional.of(this) : Optional.empty();
        }

        @Override
        public void unlock() {
            try {
                newLock.ifPresent(SimpleLock::unlock);
            } finally {
                oldLock.ifPresent(SimpleLock::unlock);
            }
        }
    }
}

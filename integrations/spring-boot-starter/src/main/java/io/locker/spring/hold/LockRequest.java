package io.locker.spring.hold;

import io.locker.Locker;
import io.locker.api.AcquireOptions;
import io.locker.api.DistributedLock;
import io.locker.api.DistributedSemaphore;
import io.locker.api.Hold;
import io.locker.api.LockInfo;
import io.locker.api.LockName;
import io.locker.api.LockTimeoutException;
import io.locker.internal.framework.LockedRules;
import io.locker.spring.Locked;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** One lock or semaphore that a call of a {@link Locked} method needs. */
public record LockRequest(Locker locker, LockName name, Locked locked, AcquireOptions options) {

    /** Returns the number of permits to take, or zero for a lock. */
    public int permits() {
        return locked.limit() == 0 ? 0 : locked.permits();
    }

    /** Returns this request with its wait time reduced by the time that has passed since {@code startNanos}. */
    public LockRequest waitingSince(long startNanos) {
        return options.waitAtMost()
                .map(wait -> wait.minusNanos(System.nanoTime() - startNanos))
                .map(left -> new LockRequest(
                        locker, name, locked, options.waitAtMost(left.isNegative() ? Duration.ZERO : left)))
                .orElse(this);
    }

    /** Returns what is left of the wait time of a call that began at the given time; null if it has none. */
    public @Nullable Duration waitTimeLeft(long startNanos) {
        return waitingSince(startNanos).options().waitAtMost().orElse(null);
    }

    public boolean mayWait() {
        return options.waitAtMost().map(wait -> !wait.isZero()).orElse(true);
    }

    /** Returns whether the semaphore has room for two such calls at once. */
    public boolean isOneOfSeveral() {
        return permits() > 0 && permits() <= locked.limit() / 2;
    }

    /** Returns the failure of a call that has waited in vain for its turn at a hold. */
    public LockTimeoutException missedTurn() {
        return new LockTimeoutException(
                new LockInfo(name, locked.limit(), List.of(), List.of(), Optional.empty(), false, false),
                "why=A parallel call of the same subscription or transaction is using the hold.");
    }

    public Hold acquire() throws InterruptedException {
        return permits() == 0 ? lock().acquire(options) : semaphore().acquire(permits(), options);
    }

    public CompletableFuture<Hold> acquireAsync() {
        return permits() == 0 ? lock().acquireAsync(options) : semaphore().acquireAsync(permits(), options);
    }

    private DistributedSemaphore semaphore() {
        return locker.semaphore(name.value(), locked.limit());
    }

    private DistributedLock lock() {
        return LockedRules.inMode(locker.lock(name.value()), locked.mode());
    }
}

package io.locker.cli.run;

import io.locker.Locker;
import io.locker.api.AcquireOptions;
import io.locker.api.ClaimObserver;
import io.locker.api.DistributedLock;
import io.locker.api.DistributedSemaphore;
import io.locker.api.Hold;
import io.locker.api.LockException;
import io.locker.api.LockInfo;
import io.locker.api.LockMode;
import io.locker.cli.run.RunOptions.Share;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The lock or the semaphore that is to be taken. */
final class LockOrSemaphore {
    private final Locker locker;
    private final DistributedLock lock;
    private final @Nullable DistributedSemaphore semaphore;
    private final int permits;

    LockOrSemaphore(Locker locker, RunOptions options) {
        this.locker = locker;
        String name = options.name().value();
        Share share = options.claim().share();
        permits = share.permits();
        semaphore = share.isSemaphore() ? locker.semaphore(name, share.limit()) : null;
        DistributedLock exclusive = locker.lock(name);
        lock = share.mode() == LockMode.SHARED ? exclusive.shared() : exclusive;
    }

    Hold acquire(AcquireOptions how) throws InterruptedException {
        return semaphore == null ? lock.acquire(how) : semaphore.acquire(permits, how);
    }

    CompletableFuture<Hold> acquireAsync(AcquireOptions how) {
        return semaphore == null ? lock.acquireAsync(how) : semaphore.acquireAsync(permits, how);
    }

    boolean expireDeadSessions() throws InterruptedException {
        return locker.expireDeadSessions(List.of(lock.name()));
    }

    LockInfo inspect() {
        return semaphore == null ? lock.inspect() : semaphore.inspect();
    }

    /** Reports each failure after which the client sends a later claim again. */
    void onRetry(Consumer<LockException> listener) {
        locker.addObserver((name, mode) -> new ClaimObserver() {
            @Override
            public void retrying(LockException failure) {
                listener.accept(failure);
            }
        });
    }
}

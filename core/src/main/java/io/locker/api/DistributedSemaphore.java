package io.locker.api;

import io.locker.api.DistributedLock.LockedAction;
import io.locker.api.DistributedLock.LockedSupplier;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * A semaphore whose permits are held like locks, with a lease, a fencing token and a queue. The permits of a holder
 * that dies become available again.
 *
 * <p>The first caller to acquire a permit sets the limit. A caller that specifies a different limit is refused while
 * any permit is held or awaited. Threading and blocking are as described for {@link DistributedLock}.
 */
public interface DistributedSemaphore {

    /**
     * Returns the name of this semaphore. Locks and semaphores share one namespace, and a name cannot be both at once.
     *
     * @return the name
     */
    LockName name();

    /**
     * Returns the total number of permits.
     *
     * @return the limit
     */
    int limit();

    /**
     * Acquires permits, waiting in the queue without a time limit.
     *
     * @param permits the number of permits, from 1 to the limit
     * @return a hold of these permits
     * @throws InterruptedException if interrupted while waiting; the claim was withdrawn
     * @throws IllegalArgumentException if the number of permits is out of range
     * @throws LockException as for {@link DistributedLock#acquire(AcquireOptions)}
     */
    default Hold acquire(int permits) throws InterruptedException {
        return acquire(permits, AcquireOptions.defaults());
    }

    /**
     * Acquires permits.
     *
     * @param permits the number of permits, from 1 to the limit
     * @param options the options for acquiring and holding the permits
     * @return a hold of these permits
     * @throws InterruptedException if interrupted while waiting; the claim was withdrawn
     * @throws IllegalArgumentException if the number of permits is out of range
     * @throws LockException as for {@link DistributedLock#acquire(AcquireOptions)}
     */
    Hold acquire(int permits, AcquireOptions options) throws InterruptedException;

    /**
     * Acquires permits if they are available now and no claim is waiting.
     *
     * @param permits the number of permits, from 1 to the limit
     * @return a hold of these permits; empty if they are not free
     * @throws BackendUnavailableException if the backend could not be reached; nothing is held
     */
    Optional<Hold> tryAcquire(int permits);

    /**
     * Acquires permits asynchronously.
     *
     * @param permits the number of permits, from 1 to the limit
     * @param options the options for acquiring and holding the permits
     * @return a future of the hold, as for {@link DistributedLock#acquireAsync(AcquireOptions)}
     */
    CompletableFuture<Hold> acquireAsync(int permits, AcquireOptions options);

    /**
     * Returns the current state of the semaphore without acquiring a permit.
     *
     * @return the holders and the waiters
     * @throws BackendUnavailableException if the backend did not respond
     */
    LockInfo inspect();

    /**
     * Acquires permits, or returns an empty result if the timeout elapses first. The caller waits in the queue.
     *
     * @param permits the number of permits
     * @param timeout the maximum wait, at most ten years; zero or less to try once
     * @return the hold, or empty if the permits were not granted in time
     * @throws InterruptedException if interrupted while waiting; nothing is held
     * @throws LockException if the backend failed or refused the request; nothing is held
     */
    default Optional<Hold> tryAcquireWithin(int permits, Duration timeout) throws InterruptedException {
        Duration wait = Objects.requireNonNull(timeout, "timeout").isNegative() ? Duration.ZERO : timeout;
        try {
            return Optional.of(acquire(permits, AcquireOptions.within(wait)));
        } catch (LockTimeoutException e) {
            return Optional.empty();
        }
    }

    /**
     * Runs an action while holding permits, with the default options.
     *
     * @param permits the number of permits, from 1 to the limit
     * @param body the work, which runs on the calling thread, and is interrupted if a hold is lost
     * @param <X> the checked exception of the body, if any
     * @throws X if the body throws it; nothing is held
     * @throws InterruptedException if interrupted while waiting; the body has not run
     * @throws LockLostException if a hold was lost before the body ended; the thread does not stay interrupted
     * @throws LockException if the acquire fails; the body has not run
     */
    default <X extends Exception> void run(int permits, LockedAction<X> body) throws X, InterruptedException {
        run(permits, AcquireOptions.defaults(), body);
    }

    /**
     * Runs an action while holding permits.
     *
     * @param permits the number of permits, from 1 to the limit
     * @param options the options for acquiring and holding permits
     * @param body the work, which runs on the calling thread, and is interrupted if a hold is lost
     * @param <X> the checked exception of the body, if any
     * @throws X if the body throws it; nothing is held
     * @throws InterruptedException if interrupted while waiting; the body has not run
     * @throws LockLostException if a hold was lost before the body ended; the thread does not stay interrupted
     * @throws LockException if the acquire fails; the body has not run
     */
    default <X extends Exception> void run(int permits, AcquireOptions options, LockedAction<X> body)
            throws X, InterruptedException {
        Objects.requireNonNull(body, "body");
        this.<Boolean, X>supply(permits, options, hold -> {
            body.run(hold);
            return true;
        });
    }

    /**
     * Computes a result while holding permits, with the default options.
     *
     * @param permits the number of permits, from 1 to the limit
     * @param body the work, which runs on the calling thread, and is interrupted if a hold is lost
     * @param <R> the type of the result
     * @param <X> the checked exception of the body, if any
     * @return the result of the body
     * @throws X if the body throws it; nothing is held
     * @throws InterruptedException if interrupted while waiting; the body has not run
     * @throws LockLostException if a hold was lost before the body ended; the thread does not stay interrupted
     * @throws LockException if the acquire fails; the body has not run
     */
    default <R extends @Nullable Object, X extends Exception> R supply(int permits, LockedSupplier<R, X> body)
            throws X, InterruptedException {
        return supply(permits, AcquireOptions.defaults(), body);
    }

    /**
     * Computes a result while holding permits.
     *
     * @param permits the number of permits, from 1 to the limit
     * @param options the options for acquiring and holding permits
     * @param body the work, which runs on the calling thread, and is interrupted if a hold is lost
     * @param <R> the type of the result
     * @param <X> the checked exception of the body, if any
     * @return the result of the body
     * @throws X if the body throws it; nothing is held
     * @throws InterruptedException if interrupted while waiting; the body has not run
     * @throws LockLostException if a hold was lost before the body ended; the thread does not stay interrupted
     * @throws LockException if the acquire fails; the body has not run
     */
    <R extends @Nullable Object, X extends Exception> R supply(
            int permits, AcquireOptions options, LockedSupplier<R, X> body) throws X, InterruptedException;

    /**
     * Runs an action while holding one permit, with the default options. In Kotlin, this method hides the scope
     * function <code>run { }</code>, which would take no permit.
     *
     * @param body the work, which runs on the calling thread, and is interrupted if a hold is lost
     * @param <X> the checked exception of the body, if any
     * @throws X if the body throws it; nothing is held
     * @throws InterruptedException if interrupted while waiting; the body has not run
     * @throws LockLostException if a hold was lost before the body ended; the thread does not stay interrupted
     * @throws LockException if the acquire fails; the body has not run
     */
    default <X extends Exception> void run(LockedAction<X> body) throws X, InterruptedException {
        run(1, body);
    }
}

package io.locker.api;

import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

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
}

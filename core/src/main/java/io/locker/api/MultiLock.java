package io.locker.api;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * A set of locks that are acquired together: either all of them or none.
 *
 * <p>Callers that acquire all their locks this way cannot deadlock with each other, provided that all clients use the
 * same one of these two methods:
 *
 * <ul>
 *   <li><b>In order.</b> A client without the capability {@code ATOMIC_MULTI} takes the locks one after the other in
 *       the order of their names, and holds the earlier ones while it waits for the next. Each lock has its own token.
 *       Other callers may nest the same locks, if they also take them in the order of their names.
 *   <li><b>In one step.</b> A client with that capability gets all the locks at once, with one token, and holds none
 *       while it waits. This is the default on {@code locker:}, on {@code rabbitmq:}, and on {@code kafka:} with one
 *       partition. Acquiring more than 64 names fails with a {@link LimitReachedException}.
 * </ul>
 *
 * <p>A multi-lock that waits to be granted in one step queues at each of its locks, even at the free ones. It therefore
 * deadlocks with a caller that holds one of them and asks for another, in whatever order. On those backends, either
 * never nest a name that any multi-lock uses, or add {@code multiLocks=ordered} to the address of all clients. A client
 * with that parameter takes its multi-locks in order, and lacks {@code ATOMIC_MULTI}.
 */
public interface MultiLock {

    /**
     * Returns the names, sorted and without duplicates.
     *
     * @return the names
     */
    List<LockName> names();

    /**
     * Acquires all locks, waiting without a time limit.
     *
     * @return the holds
     * @throws InterruptedException if interrupted while waiting; nothing is held
     * @throws LockException as for {@link DistributedLock#acquire(AcquireOptions)}; nothing is held
     */
    default MultiHold acquire() throws InterruptedException {
        return acquire(AcquireOptions.defaults());
    }

    /**
     * Acquires all locks with the given options.
     *
     * @param options the maximum total wait, and the options for the holds
     * @return the holds
     * @throws InterruptedException if interrupted while waiting; nothing is held
     * @throws LockException as for {@link DistributedLock#acquire(AcquireOptions)}; nothing is held
     */
    MultiHold acquire(AcquireOptions options) throws InterruptedException;

    /**
     * Acquires all locks if all of them are free now.
     *
     * @return the holds; empty if any lock was not free, in which case nothing is held
     * @throws BackendUnavailableException if the backend could not be reached; nothing is held
     */
    Optional<MultiHold> tryAcquire();

    /**
     * Acquires all locks, or returns an empty result if the timeout elapses first. The caller waits in the queue.
     *
     * @param timeout the maximum wait, at most ten years; zero or less to try once
     * @return the holds, or empty if the locks were not granted in time
     * @throws InterruptedException if interrupted while waiting; nothing is held
     * @throws LockException if the backend failed or refused the request; nothing is held
     */
    default Optional<MultiHold> tryAcquireWithin(Duration timeout) throws InterruptedException {
        Duration wait = Objects.requireNonNull(timeout, "timeout").isNegative() ? Duration.ZERO : timeout;
        try {
            return Optional.of(acquire(AcquireOptions.within(wait)));
        } catch (LockTimeoutException e) {
            return Optional.empty();
        }
    }
}

package io.locker.api;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * A set of locks that are acquired together: either all of them or none.
 *
 * <p>A multi-lock may try many names at once, but it waits only for the smallest name that it lacks, and holds no
 * greater name while it waits. So it cannot deadlock with another multi-lock, or with a caller that nests the same
 * locks in the order of their names ({@link String#compareTo}). A try never queues, and never overtakes a waiter. A
 * lock that was tried and given back may make another caller's {@code tryAcquire} fail at that moment.
 *
 * <p>The maximum wait applies to all locks together. {@link AcquireOptions#maxHold(Duration) maxHold} and
 * {@link AcquireOptions#holdAtLeast(Duration) holdAtLeast} count from the grant of the whole, and apply to each lock.
 * If a lock is lost while the call waits for a later one, the call takes it again, or throws a
 * {@link BackendUnavailableException} if it has no time left.
 *
 * <p>A call that ends without the holds releases what it has taken, regardless of {@code holdAtLeast}. After a timeout
 * or an interrupt, it waits at most half a second for those releases, and after a failure of the backend not at all;
 * the client completes them in the background. If the names would exceed the client's limit on claims, the call throws
 * a {@link LimitReachedException} before it takes anything.
 *
 * <p>The client never {@linkplain LockInfo.Holder#isKept() keeps} a lock of a multi-lock after its release.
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
     * @throws LockTimeoutException if the wait has timed out; it names the lock that the call waited for
     * @throws LockException as for {@link DistributedLock#acquire(AcquireOptions)}; nothing is held
     */
    MultiHold acquire(AcquireOptions options) throws InterruptedException;

    /**
     * Acquires all locks asynchronously with the default options.
     *
     * @return a future of the holds, as for {@link #acquireAsync(AcquireOptions)}
     */
    default CompletableFuture<MultiHold> acquireAsync() {
        return acquireAsync(AcquireOptions.defaults());
    }

    /**
     * Acquires all locks asynchronously. If the program ends the future in any way, the wait ends, and the locks that
     * were taken are released. A stage of the future must not block, as
     * {@link DistributedLock#acquireAsync(AcquireOptions)} explains.
     *
     * @param options the maximum total wait, and the options for the holds
     * @return a future of the holds; completes exceptionally with the exception that {@link #acquire(AcquireOptions)}
     *     would throw. Its stages run on the client's callback thread
     */
    CompletableFuture<MultiHold> acquireAsync(AcquireOptions options);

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

    /**
     * Runs an action while holding all locks, with the default options.
     *
     * @param body the work, which runs on the calling thread, and is interrupted if a hold is lost
     * @param <X> the checked exception of the body, if any
     * @throws X if the body throws it; nothing is held
     * @throws InterruptedException if interrupted while waiting; the body has not run
     * @throws LockLostException if a hold was lost before the body ended; the thread does not stay interrupted
     * @throws LockException if the acquire fails; the body has not run
     */
    default <X extends Exception> void run(LockedAction<X> body) throws X, InterruptedException {
        run(AcquireOptions.defaults(), body);
    }

    /**
     * Runs an action while holding all locks.
     *
     * @param options the options for acquiring and holding all locks
     * @param body the work, which runs on the calling thread, and is interrupted if a hold is lost
     * @param <X> the checked exception of the body, if any
     * @throws X if the body throws it; nothing is held
     * @throws InterruptedException if interrupted while waiting; the body has not run
     * @throws LockLostException if a hold was lost before the body ended; the thread does not stay interrupted
     * @throws LockException if the acquire fails; the body has not run
     */
    default <X extends Exception> void run(AcquireOptions options, LockedAction<X> body)
            throws X, InterruptedException {
        Objects.requireNonNull(body, "body");
        this.<Boolean, X>supply(options, hold -> {
            body.run(hold);
            return true;
        });
    }

    /**
     * Computes a result while holding all locks, with the default options.
     *
     * @param body the work, which runs on the calling thread, and is interrupted if a hold is lost
     * @param <R> the type of the result
     * @param <X> the checked exception of the body, if any
     * @return the result of the body
     * @throws X if the body throws it; nothing is held
     * @throws InterruptedException if interrupted while waiting; the body has not run
     * @throws LockLostException if a hold was lost before the body ended; the thread does not stay interrupted
     * @throws LockException if the acquire fails; the body has not run
     */
    default <R extends @Nullable Object, X extends Exception> R supply(LockedSupplier<R, X> body)
            throws X, InterruptedException {
        return supply(AcquireOptions.defaults(), body);
    }

    /**
     * Computes a result while holding all locks.
     *
     * @param options the options for acquiring and holding all locks
     * @param body the work, which runs on the calling thread, and is interrupted if a hold is lost
     * @param <R> the type of the result
     * @param <X> the checked exception of the body, if any
     * @return the result of the body
     * @throws X if the body throws it; nothing is held
     * @throws InterruptedException if interrupted while waiting; the body has not run
     * @throws LockLostException if a hold was lost before the body ended; the thread does not stay interrupted
     * @throws LockException if the acquire fails; the body has not run
     */
    <R extends @Nullable Object, X extends Exception> R supply(AcquireOptions options, LockedSupplier<R, X> body)
            throws X, InterruptedException;

    /**
     * An action that runs while all locks are held and returns no result.
     *
     * @param <X> the checked exception that it throws
     */
    @FunctionalInterface
    interface LockedAction<X extends Exception> {
        /**
         * Runs the action while the locks are held.
         *
         * @param holds the holds, which are released afterwards
         * @throws X if the work fails
         */
        void run(MultiHold holds) throws X;
    }

    /**
     * A computation that runs while all locks are held and returns a result.
     *
     * @param <R> the type of the result
     * @param <X> the checked exception that it throws
     */
    @FunctionalInterface
    interface LockedSupplier<R extends @Nullable Object, X extends Exception> {
        /**
         * Computes the result while the locks are held.
         *
         * @param holds the holds, which are released afterwards
         * @return the result
         * @throws X if the work fails
         */
        R compute(MultiHold holds) throws X;
    }
}

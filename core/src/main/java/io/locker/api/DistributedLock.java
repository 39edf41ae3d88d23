package io.locker.api;

import com.google.errorprone.annotations.CheckReturnValue;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReadWriteLock;
import org.jspecify.annotations.Nullable;

/**
 * A named lock that is shared between processes. Most code uses it like this:
 *
 * <pre>{@code
 * DistributedLock lock = locker.lock("orders/42");
 * try (Hold hold = lock.acquire()) {
 *     orders.save(order, hold.token());
 * }
 * }</pre>
 *
 * <table class="striped">
 * <caption>Which method to choose</caption>
 * <thead>
 * <tr><th scope="col">To</th><th scope="col">Use</th></tr>
 * </thead>
 * <tbody>
 * <tr><td>wait for the lock</td><td>{@link #acquire()}</td></tr>
 * <tr><td>skip the work if the lock is busy</td><td>{@link #tryAcquire()}</td></tr>
 * <tr><td>wait with a timeout</td><td>{@link #tryAcquireWithin tryAcquireWithin}</td></tr>
 * <tr><td>run a lambda, and get an exception if the lock was lost meanwhile</td>
 *     <td>{@link #run(LockedAction) run}, or {@link #supply(LockedSupplier) supply} for a result</td></tr>
 * <tr><td>wait without blocking a thread</td><td>{@link #acquireAsync()}</td></tr>
 * <tr><td>join the queue now, and wait later</td><td>{@link #takeTicket()}</td></tr>
 * <tr><td>share the lock with other readers</td><td>{@link #shared()}, and then one of the above</td></tr>
 * </tbody>
 * </table>
 *
 * <p>The overloads with {@link AcquireOptions} also set a lease, a purpose or limits. Prefer {@code run} and
 * {@code supply} to {@code call}, which declares {@code Exception}. Where code needs a {@link Lock}, prefer
 * {@code Locker.reentrantLock} to {@link #asJucLock()}, whose result the caller must keep.
 *
 * <p>An instance only describes the lock: creating one is cheap and does no I/O, and it holds no resources and need not
 * be closed.
 *
 * <p>The lock is owned by the {@link Hold} that an acquire returns, not by a thread. Any thread may release a hold, and
 * a thread that acquires the lock twice waits for itself. A {@link ReentrantDistributedLock} lets its thread in again.
 *
 * <p>All methods may be called from any thread, virtual or not. Waiting does not occupy a connection or a thread of the
 * client.
 */
public interface DistributedLock {

    /**
     * Returns the name of this lock.
     *
     * @return the name, which identifies the lock in all processes
     */
    LockName name();

    /**
     * Returns the mode in which this instance acquires the lock.
     *
     * @return the mode
     */
    LockMode mode();

    /**
     * Returns a view of this lock that acquires it in shared mode, together with other readers.
     *
     * @return the view
     */
    @CheckReturnValue
    DistributedLock shared();

    /**
     * Returns a view of this lock that acquires it in update mode: together with readers, and with the right to
     * {@linkplain Hold#upgrade() upgrade}.
     *
     * @return the view
     */
    @CheckReturnValue
    DistributedLock update();

    /**
     * Acquires the lock with the default options, waiting without a time limit.
     *
     * @return the hold
     * @throws InterruptedException if interrupted while waiting; the claim was withdrawn
     * @throws LockException as for {@link #acquire(AcquireOptions)}, without the timeout
     */
    default Hold acquire() throws InterruptedException {
        return acquire(AcquireOptions.defaults());
    }

    /**
     * Acquires the lock with the given options.
     *
     * @param options the options for acquiring and holding the lock
     * @return the hold
     * @throws InterruptedException if interrupted while waiting; the claim was withdrawn
     * @throws LockTimeoutException if the lock was not granted in time; the claim was withdrawn. The exception names
     *     the holder
     * @throws BackendUnavailableException if the backend could not be used; nothing is held. The client retries a
     *     {@linkplain BackendUnavailableException#mayPass() transient} failure until the wait ends, and queues again if
     *     its session was lost. An unlimited wait fails on a transient failure only if this client has never reached
     *     its backend, not even when it was opened
     * @throws OutcomeUnknownException if the backend did not answer a request that it may have applied. The caller
     *     holds nothing, and may retry; the client withdraws the claim when the backend responds again
     * @throws DeadlockException if the options name an actor, and waiting would complete a cycle; nothing was changed
     * @throws LimitReachedException if too many claims are already waiting; nothing was changed
     * @throws NotPermittedException if the name is in use in an incompatible way, for example as a semaphore; nothing
     *     was changed
     * @throws IllegalArgumentException if the options contradict each other; nothing was changed
     */
    Hold acquire(AcquireOptions options) throws InterruptedException;

    /**
     * Acquires the lock if it is free, without joining the queue. If another client
     * {@linkplain LockInfo.Holder#isKept() keeps} the lock, this method recalls it and waits at most half a second for
     * it.
     *
     * <p>On some backends, a new client cannot tell at once that a holder has died. A program that exits after a failed
     * try should call {@code Locker.expireDeadSessions} first.
     *
     * @return the hold; empty if the lock is held or has waiters (see {@link #inspect()})
     * @throws BackendUnavailableException if the backend could not be reached, or did not decide within one request
     *     timeout; nothing is held
     */
    default Optional<Hold> tryAcquire() {
        return tryAcquire(AcquireOptions.defaults());
    }

    /**
     * Acquires the lock if it is free, without joining the queue. If another client
     * {@linkplain LockInfo.Holder#isKept() keeps} the lock, this method recalls it and waits at most half a second for
     * it.
     *
     * <p>This method refuses a timeout such as {@code within(ofSeconds(2))}. Use {@link #tryAcquireWithin} for that.
     *
     * @param options the options for the hold
     * @return the hold; empty if the lock is held or has waiters
     * @throws BackendUnavailableException if the backend could not be reached, or did not decide within one request
     *     timeout; nothing is held
     * @throws IllegalArgumentException if the options contradict each other or require waiting; to wait, use
     *     {@link #tryAcquireWithin} or {@link #acquire(AcquireOptions)}
     */
    Optional<Hold> tryAcquire(AcquireOptions options);

    /**
     * Acquires the lock asynchronously with the default options.
     *
     * @return a future of the hold, as for {@link #acquireAsync(AcquireOptions)}
     */
    default CompletableFuture<Hold> acquireAsync() {
        return acquireAsync(AcquireOptions.defaults());
    }

    /**
     * Acquires the lock asynchronously. If the program ends the future, as with {@code cancel} or {@code orTimeout},
     * the claim is withdrawn, and a lock that is granted too late is released.
     *
     * <p><b>A stage of the future must not block</b>, for example in {@link #acquire()}. The client completes all its
     * futures on one thread, so a stage deadlocks if it waits for a lock that has been granted to another future. The
     * client logs a warning after five seconds. Take a further lock with {@code thenCompose} and {@code acquireAsync},
     * or run the stage on an executor of your own, as with {@code thenAcceptAsync}.
     *
     * @param options the options for acquiring and holding the lock
     * @return a future of the hold; completes exceptionally with the exception that {@link #acquire(AcquireOptions)}
     *     would throw. Its stages run on the client's callback thread
     */
    CompletableFuture<Hold> acquireAsync(AcquireOptions options);

    /**
     * Takes a ticket with the default options.
     *
     * @return the ticket, as for {@link #takeTicket(AcquireOptions)}
     */
    default Ticket takeTicket() {
        return takeTicket(AcquireOptions.defaults());
    }

    /**
     * Joins the queue and returns a ticket, without waiting for the lock.
     *
     * @param options the options for the hold, and the maximum wait, after which the ticket is withdrawn
     * @return the ticket; the lock may already have been granted
     * @throws LockException as for {@link #acquire(AcquireOptions)}
     * @throws IllegalArgumentException if the options contradict each other or specify {@linkplain Waiting#poll
     *     polling}, which takes no place in the queue
     */
    Ticket takeTicket(AcquireOptions options);

    /**
     * Acquires the lock with the default options, runs the body, and releases the lock. Prefer
     * {@link #supply(LockedSupplier)}, which does the same without declaring {@code Exception}.
     *
     * @param body the work, which is interrupted if the hold is lost; it should pass the hold's token to the resource
     * @param <R> the type of the result
     * @return the result of the body
     * @throws LockLostException if the hold was lost before the body ended; the exception carries the body's result
     * @throws Exception if the body or {@link #acquire()} throws it
     */
    default <R> R call(Body<R> body) throws Exception {
        return call(AcquireOptions.defaults(), body);
    }

    /**
     * Acquires the lock, runs the body, and releases the lock. Prefer {@link #supply(AcquireOptions, LockedSupplier)},
     * which does the same without declaring {@code Exception}.
     *
     * @param options the options for acquiring and holding the lock
     * @param body the work, which is interrupted if the hold is lost; it should pass the hold's token to the resource
     * @param <R> the type of the result
     * @return the result of the body
     * @throws LockLostException if the hold was lost before the body ended; the exception carries the body's result, or
     *     has the body's exception as its cause
     * @throws Exception if the body or {@link #acquire(AcquireOptions)} throws it
     */
    <R> R call(AcquireOptions options, Body<R> body) throws Exception;

    /**
     * Returns the current state of the lock without acquiring it.
     *
     * @return the holders, the waiters and the attached value
     * @throws BackendUnavailableException if the backend did not respond
     */
    LockInfo inspect();

    /**
     * Forcibly ends all holds of this lock, whichever clients own them. This method is meant for operators, not for
     * normal program logic. Each former holder's hold is reported as lost with {@link Loss.Reason#BROKEN}, and its
     * token is lower than the next holder's.
     *
     * @param reason the explanation that former holders see; not blank, and without control characters or unpaired
     *     surrogates
     * @return the state of the lock before it was broken
     * @throws BackendUnavailableException if the backend could not be used; nothing was changed
     * @throws OutcomeUnknownException if the outcome is unknown; the lock may have been broken
     */
    LockInfo breakHolds(String reason);

    /**
     * Breaks the lock as {@link #breakHolds(String)} does, but only if one of its holders has the given token. The
     * backend checks the token and ends the grants in one atomic step, so a repeated call does not affect the next
     * holder. All grants of a shared lock end together.
     *
     * @param reason the explanation for the old holder; not blank, and without control characters or unpaired
     *     surrogates
     * @param token the {@linkplain LockInfo.Holder#token() token} that {@link #inspect()} reported
     * @return the state of the lock before it was broken, or empty if it is not held with this token. If the client had
     *     to repeat its request, the result may be empty because the first attempt broke the lock
     * @throws BackendUnavailableException if the backend could not be used; nothing was changed
     * @throws OutcomeUnknownException if the outcome is unknown; the lock may have been broken, and a retry is safe
     */
    Optional<LockInfo> breakHolds(String reason, FencingToken token);

    /**
     * Returns a {@link Lock} view of this lock, which is re-entrant per thread and does not support conditions. The
     * threads of one process that use the same returned object exclude each other as well. A thread can re-enter only
     * through the same view, so prefer {@code Locker.reentrantLock} for an exclusive lock.
     *
     * <p>If the lock is lost while a thread holds it, {@link Lock#unlock()} throws {@link LostMonitorException}, an
     * {@link IllegalMonitorStateException} that gives the reason. So does every attempt to re-enter, including
     * {@link Lock#tryLock()}, because another client may hold the lock by then. The thread keeps its hold count until
     * it has unlocked that many times; it may then lock again, and gets a new grant.
     *
     * <p>{@link Lock#lock()} continues to wait after an interrupt, except on the client's callback thread. There it
     * throws an {@link IllegalStateException}; the lock is not taken, and the thread stays interrupted.
     *
     * @return a new view, which keeps its own hold counts
     */
    @CheckReturnValue
    Lock asJucLock();

    /**
     * Returns a view like {@link #asJucLock()} that acquires with options. For an exclusive lock, prefer
     * {@code Locker.reentrantLock(name, options)}.
     *
     * @param options the options for the hold; the methods of {@link Lock} determine how to wait
     * @return a new view, which keeps its own hold counts
     * @throws IllegalArgumentException if the options specify how to wait, or contradict each other
     */
    @CheckReturnValue
    Lock asJucLock(AcquireOptions options);

    /**
     * Returns a {@link ReadWriteLock} view of this lock. Its read lock is shared and its write lock exclusive,
     * regardless of {@link #mode()}. Both behave like {@link #asJucLock()}. A thread can re-enter and unlock only
     * through the same view, so prefer {@code Locker.readWriteLock}.
     *
     * <p>A writer may also take the read lock. If it then unlocks the write lock, it continues as a reader, and no
     * other writer can intervene. A reader cannot take the write lock, as it would wait for itself: {@code tryLock}
     * returns false at once, and the other methods throw an {@link IllegalMonitorStateException}.
     *
     * @return a new view, which keeps its own hold counts
     */
    @CheckReturnValue
    ReadWriteLock asJucReadWriteLock();

    /**
     * Acquires the lock, or returns an empty result if the timeout elapses first. The caller waits in the queue.
     *
     * @param timeout the maximum wait, at most ten years; zero or less to try once
     * @return the hold, or empty if the lock was not granted in time
     * @throws InterruptedException if interrupted while waiting; nothing is held
     * @throws LockException if the backend failed or refused the request; nothing is held
     */
    default Optional<Hold> tryAcquireWithin(Duration timeout) throws InterruptedException {
        Duration wait = Objects.requireNonNull(timeout, "timeout").isNegative() ? Duration.ZERO : timeout;
        try {
            return Optional.of(acquire(AcquireOptions.within(wait)));
        } catch (LockTimeoutException e) {
            return Optional.empty();
        }
    }

    /**
     * Runs an action while holding the lock, with the default options. Unlike {@code call}, this method does not
     * declare {@code Exception} unless the body does.
     *
     * <p>Kotlin cannot infer the type of the exception, so write <code>lock.run&lt;Exception&gt; { hold -&gt; }</code>.
     *
     * @param body the work, which runs on the calling thread, and is interrupted if the hold is lost
     * @param <X> the checked exception of the body, if any
     * @throws X if the body throws it; the lock is released
     * @throws InterruptedException if interrupted while waiting; the body has not run
     * @throws LockLostException if the hold was lost before the body ended; the thread does not stay interrupted
     * @throws LockException if {@link #acquire(AcquireOptions)} fails; the body has not run
     */
    default <X extends Exception> void run(LockedAction<X> body) throws X, InterruptedException {
        run(AcquireOptions.defaults(), body);
    }

    /**
     * Runs an action while holding the lock. Unlike {@code call}, this method does not declare {@code Exception} unless
     * the body does.
     *
     * @param options the options for acquiring and holding the lock
     * @param body the work, which runs on the calling thread, and is interrupted if the hold is lost
     * @param <X> the checked exception of the body, if any
     * @throws X if the body throws it; the lock is released
     * @throws InterruptedException if interrupted while waiting; the body has not run
     * @throws LockLostException if the hold was lost before the body ended; the thread does not stay interrupted
     * @throws LockException if {@link #acquire(AcquireOptions)} fails; the body has not run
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
     * Computes a result while holding the lock, with the default options. Unlike {@code call}, this method does not
     * declare {@code Exception} unless the body does.
     *
     * @param body the work, which runs on the calling thread, and is interrupted if the hold is lost
     * @param <R> the type of the result
     * @param <X> the checked exception of the body, if any
     * @return the result of the body
     * @throws X if the body throws it; the lock is released
     * @throws InterruptedException if interrupted while waiting; the body has not run
     * @throws LockLostException if the hold was lost before the body ended; the thread does not stay interrupted
     * @throws LockException if {@link #acquire(AcquireOptions)} fails; the body has not run
     */
    default <R extends @Nullable Object, X extends Exception> R supply(LockedSupplier<R, X> body)
            throws X, InterruptedException {
        return supply(AcquireOptions.defaults(), body);
    }

    /**
     * Computes a result while holding the lock. Unlike {@code call}, this method does not declare {@code Exception}
     * unless the body does.
     *
     * @param options the options for acquiring and holding the lock
     * @param body the work, which runs on the calling thread, and is interrupted if the hold is lost
     * @param <R> the type of the result
     * @param <X> the checked exception of the body, if any
     * @return the result of the body
     * @throws X if the body throws it; the lock is released
     * @throws InterruptedException if interrupted while waiting; the body has not run
     * @throws LockLostException if the hold was lost before the body ended; the thread does not stay interrupted
     * @throws LockException if {@link #acquire(AcquireOptions)} fails; the body has not run
     */
    default <R extends @Nullable Object, X extends Exception> R supply(
            AcquireOptions options, LockedSupplier<R, X> body) throws X, InterruptedException {
        Objects.requireNonNull(body, "body");
        try {
            return call(options, body::compute);
        } catch (InterruptedException | RuntimeException e) {
            throw e;
        } catch (Exception e) {
            @SuppressWarnings("unchecked") // the body can throw no other checked exception
            X thrown = (X) e;
            throw thrown;
        }
    }

    /**
     * Work that runs while the lock is held.
     *
     * @param <R> the type of the result
     */
    @FunctionalInterface
    interface Body<R> {

        /**
         * Runs the work while the lock is held.
         *
         * @param hold the hold, for checking validity and reading the token; it is released afterwards
         * @return the result, as for {@link Callable#call()}
         * @throws Exception if the work fails
         */
        R run(Hold hold) throws Exception;
    }

    /**
     * An action that runs while the lock is held and returns no result.
     *
     * @param <X> the checked exception that it throws
     */
    @FunctionalInterface
    interface LockedAction<X extends Exception> {
        /**
         * Runs the action while the lock is held.
         *
         * @param hold the hold, which is released afterwards
         * @throws X if the work fails
         */
        void run(Hold hold) throws X;
    }

    /**
     * A computation that runs while the lock is held and returns a result.
     *
     * @param <R> the type of the result
     * @param <X> the checked exception that it throws
     */
    @FunctionalInterface
    interface LockedSupplier<R extends @Nullable Object, X extends Exception> {
        /**
         * Computes the result while the lock is held.
         *
         * @param hold the hold, which is released afterwards
         * @return the result
         * @throws X if the work fails
         */
        R compute(Hold hold) throws X;
    }
}

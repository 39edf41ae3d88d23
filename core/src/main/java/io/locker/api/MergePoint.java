package io.locker.api;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/**
 * Combines the changes that many callers, on any machine, make to one resource. The current lock holder applies all
 * waiting operations as one batch, and each caller receives the result of its own operation.
 *
 * <pre>{@code
 * MergePoint<String, String> journal = locker.mergePoint("journal", MergeOptions.text(), batch -> {
 *     batch.settleAll("written"); // counts only if the worker returns
 *     append(batch.values()); // once for all who wait, on any machine
 * });
 * journal.submit("order 42 is shipped"); // returns when it is written
 * }</pre>
 *
 * <p>Creating a merge point is cheap and does no I/O, and it need not be closed. A worker runs under an exclusive hold
 * of the lock of the same name, so no worker runs while a caller holds {@code locker.lock("journal")}. All clients that
 * share a name must supply equivalent workers, because any of them may apply the operations of all.
 *
 * <h2>How often an operation is applied</h2>
 *
 * <p><b>At least once</b>, if {@link #submit} has returned. If a holder dies, freezes past its lease or loses the lock
 * after applying a batch but before reporting the results, the next holder receives the same operations with the same
 * {@linkplain MergedOperation#id() ids}. <b>Exactly once</b> if the worker records the ids in the same transaction as
 * its work and recognizes repeated ones, as the worker of {@code io.locker.guards.jdbc.JdbcMergeGuard} does. Without a
 * guard, a holder that was frozen may also write late and overwrite the next holder's work.
 *
 * <p>All methods may be called from any thread, virtual or not. A waiting caller occupies no other thread. The worker
 * runs according to the client's {@link WorkerOptions}, with the context class loader of the thread that created the
 * merge point. It is interrupted if its hold is lost.
 *
 * <p><b>Do not wait for an operation while you hold a lock that workers acquire.</b> If all of the client's workers
 * wait for that lock, none is left for your operation, and the program deadlocks. The client logs a warning after five
 * seconds. Release the lock before you submit, or set {@link WorkerOptions#withMaxRunTime}.
 *
 * <h2>Large operations and results</h2>
 *
 * <p>Some backends limit the size of an operation that can be sent to the holder. A larger operation does not fail, but
 * waits until its own process gets the lock. If a result is too large for the backend, the holder cannot send it to
 * another process, and its caller there gets an {@link OutcomeUnknownException}. If the caller's codec throws while it
 * decodes a result, the operation has been applied.
 *
 * @param <O> the type of the operations
 * @param <R> the type of the results
 */
public interface MergePoint<O, R> {

    /**
     * Returns the name of this merge point.
     *
     * @return the name, which identifies the merge point in all processes
     */
    LockName name();

    /**
     * Submits an operation and waits for its result, without a time limit.
     *
     * @param operation the operation to apply
     * @return the result of the operation
     * @throws InterruptedException if interrupted while waiting. The operation is abandoned; unless it was still in
     *     this process, it may have been applied, or may be applied later
     * @throws OperationFailedException if the worker refused the operation or threw an exception while applying it
     *     alone; the operation was not applied. Also if the worker did not settle it; it may then have been applied
     * @throws LimitReachedException if the operation is too long or too many operations are waiting; nothing was
     *     changed, and in the latter case a retry may succeed later
     * @throws BackendUnavailableException if the backend was never reached or rejects the client, or the client was
     *     closed; nothing was changed, and a retry is safe
     * @throws OutcomeUnknownException if the client was closed or was rejected by the backend while the operation
     *     waited there, or if the worker cannot tell whether it applied its batch. The operation may have been applied,
     *     or may be applied later; submitting it again creates a separate operation
     * @throws IllegalStateException if called by the worker of this merge point, which would wait for itself
     */
    R submit(O operation) throws InterruptedException;

    /**
     * Submits an operation and waits for its result for a limited time, which includes the time spent reaching a
     * backend that is restarting.
     *
     * @param operation the operation to apply
     * @param longest the maximum wait; at least 1 ms
     * @return the result of the operation
     * @throws InterruptedException as for {@link #submit(Object)}
     * @throws LockTimeoutException if the timeout elapsed before the operation had left this process; nothing was
     *     changed
     * @throws OutcomeUnknownException if the timeout elapsed after the operation had left this process. The operation
     *     may have been applied, or may be applied later. To keep waiting for the outcome instead, use
     *     {@link #submitAsync}
     * @throws LockException as for {@link #submit(Object)}
     * @throws OperationFailedException as for {@link #submit(Object)}
     * @throws IllegalArgumentException if the maximum wait is out of range
     */
    R submit(O operation, Duration longest) throws InterruptedException;

    /**
     * Submits an operation asynchronously. Cancelling the future abandons the operation, but it may still be applied if
     * it has already left this process.
     *
     * @param operation the operation to apply
     * @return a future of the result, which completes exceptionally with the exception that {@link #submit(Object)}
     *     would throw. Its stages run on the client's callback thread
     * @throws LimitReachedException if the operation is too long or too many operations are waiting in this client;
     *     thrown directly, not through the future
     */
    CompletableFuture<R> submitAsync(O operation);

    /**
     * Applies batches of operations. A worker must apply a batch atomically: if it throws, no operation of the batch
     * counts as applied. The operations of a failed batch are then retried one by one, so that an operation that always
     * fails affects only its own caller.
     *
     * @param <O> the type of the operations
     * @param <R> the type of the results
     */
    @FunctionalInterface
    interface Worker<O, R> {

        /**
         * Applies a batch, and settles each of its operations.
         *
         * @param batch the operations, and the hold whose token the worker passes to the guard
         * @throws OutcomeUnknownException if it is not known whether anything was changed, as when a commit got no
         *     response. All callers of the batch receive this outcome, and the batch is not retried
         * @throws Exception if the batch fails for any other reason, in which case the worker must leave the resource
         *     unchanged
         */
        void apply(MergeBatch<O, R> batch) throws Exception;
    }
}

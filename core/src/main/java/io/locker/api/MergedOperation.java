package io.locker.api;

/**
 * One operation in a batch. The {@link MergePoint.Worker} must settle it before returning. The outcome takes effect
 * when the worker returns; if the operation is settled more than once, the last outcome applies.
 *
 * <p>Only the worker's thread may use it, and only while the worker runs.
 *
 * <h2>Exactly once</h2>
 *
 * <p>To apply each operation only once at a resource that {@code JdbcMergeGuard} does not support, let the worker do
 * this:
 *
 * <ol>
 *   <li>Store {@link #id()} and {@link #outcome()} atomically with the work.
 *   <li>Store failures too. To do so, call {@link #fail} instead of throwing.
 *   <li>If an operation's id is already stored, call {@link #settleAgain} with the stored outcome, and change nothing.
 * </ol>
 *
 * <p>The ids need not be kept for ever. An id consists of the name of the submitting client and a rising number. If
 * {@link #leastOpen()} is 40, that client has received the outcomes of its operations up to 39, so the worker may
 * delete their ids, and store the number 40 for that client instead. If one of the client's operations later arrives
 * with a lower number, the worker must call {@code fail} on it, and must not apply it.
 *
 * @param <O> the type of the operations
 * @param <R> the type of the results
 */
public interface MergedOperation<O, R> {

    /**
     * Returns the id by which a resource can recognize this operation. The id is the same if the operation is delivered
     * again because a holder died or lost the lock after applying it.
     *
     * @return the id
     */
    OperationId id();

    /**
     * Returns the lowest operation number of the same client whose outcome may still be needed at this merge point. A
     * resource may forget operations with lower numbers: they have been answered, and must not be applied again.
     *
     * @return the number, which is not greater than that of any operation still awaited
     */
    long leastOpen();

    /**
     * Returns the submitted value.
     *
     * @return the operation
     */
    O value();

    /**
     * Sets the result that the caller receives.
     *
     * @param result the result
     * @throws LimitReachedException if the encoded result is longer than {@link MergeOptions#longestResult} allows. The
     *     worker must let this exception propagate, and undo its changes
     */
    void settle(R result);

    /**
     * Fails the operation, so that the caller receives an {@link OperationFailedException}. The worker must not have
     * applied any part of it.
     *
     * @param reason the explanation for the caller; truncated to 500 characters
     */
    void fail(String reason);

    /**
     * Returns the outcome as text, for the resource to store with the id in the same transaction as the work.
     *
     * @return the outcome, to be passed to {@link #settleAgain}
     * @throws IllegalStateException if the operation has not been settled yet
     */
    String outcome();

    /**
     * Settles a repeated operation with the outcome of its earlier delivery.
     *
     * @param outcome the text that {@link #outcome()} returned for the earlier delivery
     * @throws IllegalArgumentException if the text is not such an outcome
     */
    void settleAgain(String outcome);
}

package io.locker.api;

import java.util.List;

/**
 * The operations that a {@link MergePoint.Worker} applies together, and the hold under which it applies them. Only the
 * worker's thread may use a batch, and only while the worker runs.
 *
 * @param <O> the type of the operations
 * @param <R> the type of the results
 */
public interface MergeBatch<O, R> {

    /**
     * Returns the hold on the merge point's lock. Pass its token to the guard of the resource. Locker releases the hold
     * when the worker's turn ends; a release by the worker does nothing, and a change of mode is refused.
     *
     * @return the hold
     */
    Hold hold();

    /**
     * Returns the operations, roughly in order of arrival.
     *
     * @return the operations; never empty
     */
    List<MergedOperation<O, R>> operations();

    /**
     * Returns the submitted values, without their ids.
     *
     * @return the value of each operation, in the same order
     */
    default List<O> values() {
        return operations().stream().map(MergedOperation::value).toList();
    }

    /**
     * Gives all callers the same result.
     *
     * @param result the result
     * @throws LimitReachedException as for {@link MergedOperation#settle}
     */
    default void settleAll(R result) {
        operations().forEach(one -> one.settle(result));
    }
}

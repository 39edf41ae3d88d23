package io.locker.api;

import java.util.List;

/**
 * What whoever has the turn at a {@link MergePoint} does for all that wait: their operations, and the hold under which
 * they are applied. For the thread of the worker, while it works.
 *
 * @param <O> what was submitted
 * @param <R> what comes of it
 */
public interface MergeBatch<O, R> {

    /**
     * Returns the hold of the lock that has the name of the merge point. Its token is for the guard of the resource.
     * Locker releases it when the turn ends; a release by the worker does nothing, and a change of mode is refused.
     *
     * @return the hold
     */
    Hold hold();

    /**
     * Returns the operations, roughly in the order in which they came.
     *
     * @return at least one
     */
    List<MergedOperation<O, R>> operations();

    /**
     * Returns what was submitted, without the ids.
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
     * @throws LimitReachedException as {@link MergedOperation#settle}
     */
    default void settleAll(R result) {
        operations().forEach(one -> one.settle(result));
    }
}

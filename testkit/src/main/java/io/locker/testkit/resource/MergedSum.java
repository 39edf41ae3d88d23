package io.locker.testkit.resource;

import io.locker.api.FencingToken;
import io.locker.api.MergeBatch;
import io.locker.api.MergeOptions;
import io.locker.api.MergePoint;
import io.locker.api.MergedOperation;
import io.locker.api.OperationId;
import io.locker.api.TextCodec;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * An in-process sum to which callers add through merge points. Like a guarded resource, it refuses older tokens after
 * newer ones, and recognizes by their ids the operations that it has already applied. It rejects {@value #UNLUCKY} by
 * throwing an exception.
 */
public final class MergedSum implements MergePoint.Worker<Integer, Integer> {
    /** The merge options that encode operations and results as numbers. */
    public static final MergeOptions<Integer, Integer> NUMBERS = MergeOptions.of(
            TextCodec.of(String::valueOf, Integer::valueOf), TextCodec.of(String::valueOf, Integer::valueOf));

    /** The number that causes a batch to fail. */
    public static final int UNLUCKY = 13;

    private final Map<OperationId, String> outcomes = new HashMap<>();
    private final List<Integer> batches = new ArrayList<>();
    private final Set<OperationId> repeated = new HashSet<>();
    private FencingToken last = new FencingToken(1);
    private int sum;

    /** Creates a sum of 0. */
    public MergedSum() {}

    @Override
    public synchronized void apply(MergeBatch<Integer, Integer> batch) {
        if (batch.hold().token().compareTo(last) < 0) {
            throw new IllegalStateException("A later holder has accessed the resource.");
        }
        if (batch.operations().stream().anyMatch(one -> one.value() == UNLUCKY)) {
            throw new IllegalArgumentException("An unlucky number.");
        }
        last = batch.hold().token();
        batches.add(batch.operations().size());
        for (MergedOperation<Integer, Integer> one : batch.operations()) {
            String before = outcomes.get(one.id());
            if (before == null) {
                sum += one.value();
                one.settle(sum);
                outcomes.put(one.id(), one.outcome());
            } else {
                repeated.add(one.id());
                one.settleAgain(before);
            }
        }
    }

    /**
     * Returns the sum.
     *
     * @return the sum of the numbers added so far
     */
    public synchronized int sum() {
        return sum;
    }

    /**
     * Returns the number of operations in each batch.
     *
     * @return the sizes, in order
     */
    public synchronized List<Integer> batches() {
        return List.copyOf(batches);
    }

    /**
     * Returns the ids of the operations that were received more than once.
     *
     * @return the ids of operations that had been added before
     */
    public synchronized Set<OperationId> repeated() {
        return Set.copyOf(repeated);
    }
}

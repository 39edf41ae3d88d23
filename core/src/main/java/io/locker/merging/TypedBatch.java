package io.locker.merging;

import io.locker.api.Hold;
import io.locker.api.MergeBatch;
import io.locker.api.MergeOptions;
import io.locker.api.MergedOperation;
import io.locker.api.OperationId;
import java.util.List;
import java.util.Objects;

/** A batch as its worker sees it: values in place of texts. */
final class TypedBatch<O, R> implements MergeBatch<O, R> {
    private final Hold hold;
    private final List<MergedOperation<O, R>> operations;

    TypedBatch(Hold hold, List<EncodedOperation> items, MergeOptions<O, R> options) {
        this.hold = hold;
        operations = items.stream()
                .<MergedOperation<O, R>>map(item -> new Operation<>(item, options))
                .toList();
    }

    @Override
    public Hold hold() {
        return hold;
    }

    @Override
    public List<MergedOperation<O, R>> operations() {
        return operations;
    }

    private record Operation<O, R>(EncodedOperation item, MergeOptions<O, R> options) implements MergedOperation<O, R> {
        @Override
        public OperationId id() {
            return item.id();
        }

        @Override
        public long leastOpen() {
            return item.leastOpen();
        }

        @Override
        public O value() {
            return options.operations().decode(item.text());
        }

        @Override
        public void settle(R result) {
            item.settleWith(options.results().encode(Objects.requireNonNull(result, "result")));
        }

        @Override
        public void fail(String reason) {
            item.settle(OperationOutcome.failure(Objects.requireNonNull(reason, "reason")));
        }

        @Override
        public String outcome() {
            if (!item.isSettled()) {
                throw new IllegalStateException(
                        "The worker has called neither settle nor fail for the operation. operation=" + item.id());
            }
            return item.outcome().encode();
        }

        @Override
        public void settleAgain(String outcome) {
            item.settle(OperationOutcome.parse(outcome));
        }
    }
}

package io.locker.merging;

import io.locker.api.Hold;
import io.locker.api.OutcomeUnknownException;
import io.locker.merging.MergeWorkerConfig.BatchWorker;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Has a worker apply a batch; if that fails, its operations one by one, so that one that always fails is set apart. */
final class BatchApplier {
    private final Hold hold;
    private final BatchWorker worker;

    BatchApplier(Hold hold, BatchWorker worker) {
        this.hold = hold;
        this.worker = worker;
    }

    /** Settles all operations, unless the hold ends meanwhile. */
    void apply(List<EncodedOperation> batch) {
        Throwable failure = run(batch);
        if (failure == null) {
            return;
        }
        // After an unknown outcome, another try could apply an operation twice, or report an applied one as failed.
        if (batch.size() == 1 || failure instanceof OutcomeUnknownException) {
            OperationOutcome outcome = OperationOutcome.thrown(failure);
            batch.forEach(one -> one.settle(outcome));
        } else {
            for (EncodedOperation one : batch) {
                if (!hold.isValid()) {
                    return;
                }
                apply(List.of(one));
            }
        }
    }

    private @Nullable Throwable run(List<EncodedOperation> batch) {
        try {
            worker.apply(batch, hold);
            batch.stream()
                    .filter(one -> !one.isSettled())
                    .forEach(one -> one.settle(OperationOutcome.failure("The worker has not settled the operation.")));
            return null;
        } catch (Exception | Error failure) {
            batch.forEach(one -> one.settle(null));
            return failure;
        } finally {
            boolean unused = Thread.interrupted(); // the thread is the client's, and goes on
        }
    }
}

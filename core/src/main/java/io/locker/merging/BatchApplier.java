package io.locker.merging;

import io.locker.api.DurationText;
import io.locker.api.Loss;
import io.locker.api.OutcomeUnknownException;
import io.locker.internal.work.WorkRunner;
import io.locker.merging.MergeWorkerConfig.BatchWorker;
import io.locker.spi.TimeSource;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Calls a program's worker during one turn. A worker that exceeds its time limit or loses its hold is interrupted. If
 * it does not return soon, it is <em>abandoned</em>: another thread ends the turn, and the worker's results are
 * ignored.
 *
 * <p>Retrying a failed batch one operation at a time is more predictable than bisecting it. A batch with an unknown
 * outcome is not retried.
 */
final class BatchApplier {
    private static final long GRACE_NANOS = 500_000_000L;
    private static final String NOT_SETTLED = "The worker has not settled the operation. It may have been applied;"
            + " make the worker call settle or fail for each operation before it returns.";

    private final MergeContext context;
    private final NestedWaits.Worker identity;
    private final Runnable takeOver;
    private final Runnable detach;
    private final Consumer<Loss> onLoss;

    /** Unwinds the thread of an abandoned worker, which must not touch the turn any more. */
    static final class AbandonedException extends RuntimeException {
        private static final long serialVersionUID = 1L;
    }

    /**
     * Creates the applier of a turn.
     *
     * @param onLoss runs before a loss interrupts the worker; must not block
     * @param detach runs before the thread of an abandoned worker can return; must not block
     * @param takeOver ends the turn in place of that thread
     */
    BatchApplier(
            MergeContext context,
            NestedWaits.Worker identity,
            Consumer<Loss> onLoss,
            Runnable detach,
            Runnable takeOver) {
        this.context = context;
        this.identity = identity;
        this.onLoss = onLoss;
        this.detach = detach;
        this.takeOver = takeOver;
    }

    /**
     * Settles all operations, unless the hold ends meanwhile. The operations of a failed batch are retried one by one.
     */
    void apply(List<EncodedOperation> batch, MergeWorkerConfig work) {
        Call call = new Call(batch, work);
        Throwable failure = call.run();
        if (failure == null) {
            return;
        }
        // Retries of a batch that timed out could block the name for one time limit per operation.
        boolean timedOut = call.stopReason != null && identity.hold().isValid();
        // After an unknown outcome, another try could apply an operation twice, or report an applied one as failed.
        if (batch.size() == 1 || timedOut || failure instanceof OutcomeUnknownException) {
            OperationOutcome outcome = OperationOutcome.thrown(failure);
            // An interrupted worker has no chance to find out whether an earlier holder applied an operation.
            OperationOutcome ofWaiting = timedOut && !work.isFlight() ? outcome.asUnknown() : outcome;
            batch.forEach(one -> one.settle(one.isNew() ? outcome : ofWaiting));
        } else {
            for (EncodedOperation one : batch) {
                if (!identity.hold().isValid()) {
                    return;
                }
                apply(List.of(one), work);
            }
        }
    }

    /** One call of the worker. */
    private final class Call {
        private final List<EncodedOperation> batch;
        private final MergeWorkerConfig work;
        private final Thread thread = Thread.currentThread();
        private final WorkRunner runner = WorkRunner.of(identity.hold(), this::lose);
        private final Object mutex = new Object();
        private final CompletableFuture<Boolean> ended = new CompletableFuture<>();
        private volatile @Nullable String stopReason;

        Call(List<EncodedOperation> batch, MergeWorkerConfig work) {
            this.batch = batch;
            this.work = work;
        }

        /** Returns what the worker threw, or null. The worker gets copies, because it may outlive the turn. */
        @Nullable
        Throwable run() {
            List<EncodedOperation> copies =
                    batch.stream().map(EncodedOperation::unsettledCopy).toList();
            TimeSource.Timer timer =
                    work.worker().maxRunTime().map(this::startTimer).orElse(() -> {});
            Throwable failure = invoke(work.worker(), copies);
            timer.cancel();
            boolean inTime = end(() -> {});
            Thread.interrupted();
            if (!inTime) {
                throw new AbandonedException();
            }
            if (failure != null) {
                return stopReason == null || failure instanceof OutcomeUnknownException
                        ? failure
                        : new TimeoutException(stopReason).initCause(failure);
            }
            for (int i = 0; i < batch.size(); i++) {
                EncodedOperation copy = copies.get(i);
                batch.get(i).settle(copy.isSettled() ? copy.outcome() : OperationOutcome.failure(NOT_SETTLED));
            }
            return null;
        }

        private @Nullable Throwable invoke(BatchWorker worker, List<EncodedOperation> copies) {
            ClassLoader previousLoader = thread.getContextClassLoader();
            NestedWaits.Worker previous = context.nestedWaits().setCurrent(identity);
            try {
                thread.setContextClassLoader(worker.classLoader());
                runner.run(() -> {
                    worker.apply(copies, identity.hold());
                    return true;
                });
                return null;
            } catch (Throwable failure) {
                return failure;
            } finally {
                context.nestedWaits().setCurrent(previous);
                thread.setContextClassLoader(previousLoader);
            }
        }

        private TimeSource.Timer startTimer(Duration limit) {
            TimeSource time = context.claims().time();
            return time.at(
                    time.nanos() + limit.toNanos(),
                    () -> stopLater(
                            "The work exceeded its time limit. maxRunTime=" + DurationText.of(limit), runner::stop));
        }

        /** Returns true, and runs the action, for the first caller only. */
        private boolean end(Runnable ifFirst) {
            synchronized (mutex) {
                boolean first = ended.complete(true);
                if (first) {
                    ifFirst.run();
                }
                return first;
            }
        }

        private void lose(Loss loss) {
            onLoss.accept(loss);
            stopLater("The hold was lost.", () -> {});
        }

        private void stopLater(String reason, Runnable interrupt) {
            if (!ended.isDone()) {
                stopReason = reason;
                context.claims().workers().execute(() -> {
                    interrupt.run();
                    abandonIfLate(reason);
                });
            }
        }

        private void abandonIfLate(String reason) {
            TimeSource time = context.claims().threadTime();
            if (!time.await(time.nanos() + GRACE_NANOS, ended) && end(detach)) {
                OperationOutcome outcome =
                        work.isFlight() ? OperationOutcome.failure(reason) : OperationOutcome.unknown(reason);
                batch.forEach(one -> one.settle(outcome));
                takeOver.run();
            }
        }
    }
}

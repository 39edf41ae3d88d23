package io.locker.merging;

import io.locker.api.LockName;
import io.locker.api.OperationFailedException;
import io.locker.api.OutcomeUnknownException;
import io.locker.internal.concurrent.CallerTrace;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One caller that waits for the outcome of an operation.
 *
 * @param answer completes on a thread that must not run the program's code
 * @param timeLimit the caller's timeout, or null
 * @param leave gives up this caller's wait and fails the answer
 */
record ResultWaiter(
        MergeContext context,
        ClaimLoop loop,
        CompletableFuture<OperationOutcome> answer,
        @Nullable TimeLimit timeLimit,
        Consumer<RuntimeException> leave,
        @Nullable CallerMailbox mailbox) {

    /**
     * A caller's timeout.
     *
     * @param over completes when the answer has arrived or the time is up
     * @param expire returns the caller's exception. It may query the backend, so it must not run on the timer thread
     */
    record TimeLimit(CompletableFuture<Boolean> over, Supplier<RuntimeException> expire) {}

    /** Waits for the result. An interrupt ends the wait. */
    String await() throws InterruptedException {
        WorkClaimSender claims = context.claims();
        beforeBlocking();
        try {
            if (mailbox != null) {
                mailbox.serveUntil(timeLimit == null ? answer : timeLimit.over(), claims, loop::others);
            }
            if (timeLimit != null && claims.await(timeLimit.over(), loop::others) && !answer.isDone()) {
                answer.completeExceptionally(timeLimit.expire().get());
            }
            return result(claims.await(answer, loop::others));
        } catch (InterruptedException e) {
            leave.accept(new CancellationException());
            throw e;
        } catch (ExecutionException e) {
            throw e.getCause() instanceof RuntimeException known ? known : new IllegalStateException(e.getCause());
        }
    }

    /** Protects a worker that is about to block against starvation and cycles. */
    private void beforeBlocking() {
        NestedWaits.Worker worker = context.nestedWaits().current();
        if (worker != null && !answer.isDone()) {
            loop.awaitedByWorker(answer);
            context.nestedWaits().watch(worker, loop.queue().name(), answer, leave::accept);
        }
    }

    private final class Promise<R> extends CompletableFuture<R> {
        @Override
        public boolean cancel(boolean mayInterrupt) {
            boolean cancelled = super.cancel(mayInterrupt);
            if (cancelled) {
                leave.accept(new CancellationException());
            }
            return cancelled;
        }

        @Override
        public R get() throws InterruptedException, ExecutionException {
            beforeBlocking();
            return super.get();
        }

        @Override
        public R join() {
            beforeBlocking();
            return super.join();
        }
    }

    /** A future for the program to see. Cancelling it gives the operation up. */
    <R> CompletableFuture<R> promise(Function<String, R> decode) {
        CompletableFuture<R> promise = new Promise<>();
        TimeLimit limit = timeLimit;
        if (limit != null) {
            CompletableFuture<?> _ = limit.over().thenRun(() -> {
                if (!answer.isDone()) {
                    context.claims().timeOut(answer, limit.expire());
                }
            });
        }
        CompletableFuture<?> _ = answer.whenCompleteAsync(
                (outcome, failure) -> {
                    if (failure != null) {
                        promise.completeExceptionally(failure);
                        return;
                    }
                    try {
                        promise.complete(decode.apply(result(outcome)));
                    } catch (RuntimeException e) {
                        promise.completeExceptionally(e);
                    }
                },
                CallerTrace.on(context.claims().callbacks()));
        return promise;
    }

    /** The result, or the failure with what the worker threw if that was in this process. */
    private String result(OperationOutcome outcome) {
        if (outcome.isResult()) {
            return outcome.text();
        }
        LockName name = loop.queue().name();
        if (outcome.kind() == OperationOutcome.Kind.UNKNOWN) {
            throw new OutcomeUnknownException(
                    "The worker could not determine whether the operation was applied. name=" + name.value()
                            + " reason="
                            + outcome.text(),
                    outcome.cause());
        }
        OperationFailedException failure = new OperationFailedException(name, outcome.text());
        if (outcome.cause() != null) {
            failure.initCause(outcome.cause());
        }
        throw failure;
    }
}

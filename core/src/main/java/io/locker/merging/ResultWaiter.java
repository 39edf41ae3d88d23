package io.locker.merging;

import io.locker.api.LockInfo;
import io.locker.api.LockName;
import io.locker.api.OperationFailedException;
import io.locker.api.OutcomeUnknownException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One caller that waits for what comes of an operation.
 *
 * @param name the name of the merge point
 * @param answer completes on a thread that others need
 * @param timeLimit how long {@link #await} waits; null for no limit
 * @param leave says that this caller waits no more
 * @param others who is at the lock, unless that is the worker of this client
 * @param claims the client
 */
record ResultWaiter(
        LockName name,
        CompletableFuture<OperationOutcome> answer,
        @Nullable TimeLimit timeLimit,
        Runnable leave,
        Supplier<LockInfo> others,
        WorkClaimSender claims) {

    /**
     * The end of a caller's time.
     *
     * @param over completes when the answer is there or the time is up
     * @param expire completes the answer with a failure. It may ask the backend who is in the way, so it runs on the
     *     caller's thread: the timer's thread serves the heartbeats of all clients
     */
    record TimeLimit(CompletableFuture<Boolean> over, Runnable expire) {}

    /** Waits for the result; an interrupt ends the waiting. */
    String await() throws InterruptedException {
        try {
            if (timeLimit != null && claims.await(timeLimit.over(), others) && !answer.isDone()) {
                timeLimit.expire().run();
            }
            return result(claims.await(answer, others));
        } catch (InterruptedException e) {
            leave.run();
            throw e;
        } catch (ExecutionException e) {
            throw e.getCause() instanceof RuntimeException known ? known : new IllegalStateException(e.getCause());
        }
    }

    /** A future for the program to see. Cancelling it gives the operation up. */
    <R> CompletableFuture<R> promise(Function<String, R> decode) {
        CompletableFuture<R> promise = new CompletableFuture<>() {
            @Override
            public boolean cancel(boolean mayInterrupt) {
                boolean cancelled = super.cancel(mayInterrupt);
                if (cancelled) {
                    leave.run();
                }
                return cancelled;
            }
        };
        CompletableFuture<?> unused = answer.whenCompleteAsync(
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
                claims.callbacks());
        return promise;
    }

    /** The result, or the failure with what the worker threw if that was in this process. */
    private String result(OperationOutcome outcome) {
        if (outcome.isResult()) {
            return outcome.text();
        }
        if (outcome.kind() == OperationOutcome.Kind.UNKNOWN) {
            throw new OutcomeUnknownException(
                    "The worker does not know whether the operation was applied. name=" + name.value() + " reason="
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

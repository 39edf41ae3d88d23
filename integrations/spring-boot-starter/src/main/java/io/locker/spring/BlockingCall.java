package io.locker.spring;

import io.locker.api.DistributedLock;
import io.locker.api.Hold;
import io.locker.api.LockException;
import io.locker.api.LockTimeoutException;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.ProxyMethodInvocation;
import org.springframework.util.ReflectionUtils;

/** One call of a {@link Locked} method that waits for the lock on the caller's thread. */
@SuppressWarnings("FutureReturnValueIgnored") // advice returns a future as an Object
record BlockingCall(LockedMethod method, ProxyMethodInvocation call, DistributedLock lock, CurrentHolds holds) {
    private static final String HOLD = ReentrantHold.class.getName();

    /** The innermost advice: it runs inside the transaction that the method's own annotation has begun. */
    static @Nullable Object joinTransaction(MethodInvocation call) throws Throwable {
        if (!(((ProxyMethodInvocation) call).getUserAttribute(HOLD) instanceof ReentrantHold held)) {
            return call.proceed();
        }
        TransactionHoldBinder.join(held);
        Object result = call.proceed();
        if (result instanceof Future<?>
                || result instanceof CompletionStage<?>
                || !TransactionHoldBinder.commitsUnseen()) {
            return result;
        }
        Optional<Throwable> loss = LossCheck.failureOf(held.hold(), result, null);
        if (loss.isPresent()) {
            throw loss.get();
        }
        return result;
    }

    /** As {@link #run()}, with the failures of the lock in the future. */
    Object runForFuture() throws Throwable {
        try {
            Object future = run();
            return future == null ? CompletableFuture.completedFuture(null) : future;
        } catch (LockException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    @Nullable
    Object run() throws Throwable {
        ReentrantHold held;
        try {
            held = holds.enter(lock, method.options());
        } catch (LockTimeoutException busy) {
            return method.whenBusy(call, busy);
        } catch (InterruptedException e) {
            if (ReflectionUtils.declaresException(call.getMethod(), InterruptedException.class)) {
                throw e;
            }
            Thread.currentThread().interrupt();
            throw new CancellationException("The wait for the lock was interrupted. name=" + lock.name()).initCause(e);
        }
        return runUnder(held);
    }

    private @Nullable Object runUnder(ReentrantHold held) throws Throwable {
        Object result = null;
        Throwable failure = null;
        try {
            TransactionHoldBinder.join(held);
            call.setUserAttribute(HOLD, held);
            result = method.proceed(call, held.hold());
            if (result instanceof CompletionStage<?> work
                    && !work.toCompletableFuture().isDone()) {
                return holdUntilDone(held, work.toCompletableFuture());
            }
            if (result instanceof Future<?> work && !work.isDone() && method.returnKind() == ReturnKind.FUTURE) {
                result = awaited(work);
            }
        } catch (Throwable e) {
            failure = e;
        } finally {
            held.leave();
        }
        Optional<Throwable> thrown = LossCheck.failureOf(held.hold(), result, failure);
        if (thrown.isPresent()) {
            throw thrown.get();
        }
        return result;
    }

    /**
     * A plain future tells nobody of its end. It comes from an {@code @Async} method, whose thread would wait anyway.
     */
    private static Future<?> awaited(Future<?> work) throws InterruptedException {
        try {
            return CompletableFuture.completedFuture(work.get());
        } catch (ExecutionException failed) {
            return work;
        }
    }

    /** Cancelling the returned future releases nothing, because the work behind a future goes on. */
    private static CompletableFuture<?> holdUntilDone(ReentrantHold held, CompletableFuture<?> work) {
        Hold hold = held.hold();
        CompletableFuture<@Nullable Object> outcome = new CompletableFuture<>();
        held.keepFor(work);
        // The async stages keep the application's code off the client's one callback thread.
        hold.lost().thenRunAsync(() -> work.cancel(true));
        work.whenComplete((result, failure) -> {
            CompletableFuture<?> released = held.futureEnded(work) ? hold.releaseAsync() : work;
            released.whenCompleteAsync((release, unanswered) -> LossCheck.failureOf(hold, result, failure)
                    .ifPresentOrElse(outcome::completeExceptionally, () -> outcome.complete(result)));
        });
        return outcome;
    }
}

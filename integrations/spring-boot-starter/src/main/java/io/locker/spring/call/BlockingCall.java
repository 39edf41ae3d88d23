package io.locker.spring.call;

import io.locker.api.Hold;
import io.locker.api.LockException;
import io.locker.api.LockTimeoutException;
import io.locker.internal.framework.OwnTransaction;
import io.locker.internal.work.LossWatch;
import io.locker.internal.work.WorkRunner;
import io.locker.internal.work.WorkRunner.Verdict;
import io.locker.spring.Locked;
import io.locker.spring.hold.Body;
import io.locker.spring.hold.ReentrantHold;
import io.locker.spring.method.LockedMethod;
import io.locker.spring.method.MethodSecurity;
import io.locker.spring.method.ReturnKind;
import io.locker.spring.transaction.CallersTransaction;
import io.locker.spring.transaction.CommitObserver;
import io.locker.spring.transaction.TransactionGuard;
import io.locker.spring.transaction.TransactionHoldBinder;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.ProxyMethodInvocation;
import org.springframework.util.ReflectionUtils;

/** One call of a {@link Locked} method that waits for the lock on the caller's thread. */
@SuppressWarnings("FutureReturnValueIgnored") // advice returns a future as an Object
public final class BlockingCall {
    private static final String ATTRIBUTE = BlockingCall.class.getName();

    private static final Recorder UNRECORDED = (hold, transaction, body) -> body.run();

    private final LockedMethod method;
    private final ProxyMethodInvocation call;
    private final CallHolds locks;
    private final Recorder recorder;
    private final OwnTransaction transaction;

    /** Whether the method's transaction began before its locks were granted. */
    private boolean olderTransaction;

    private boolean started;

    /** Whether the method's transaction calls no synchronization, and is about to commit. */
    private boolean commitsUnseen;

    /** Surrounds a call that has acquired its lock, rather than re-entered it. */
    public interface Recorder {
        @Nullable
        Object runUnder(Hold hold, OwnTransaction transaction, Body body) throws Throwable;
    }

    BlockingCall(ProxyMethodInvocation call, CallHolds locks) {
        this(call, locks, UNRECORDED, new OwnTransaction());
    }

    public BlockingCall(ProxyMethodInvocation call, CallHolds locks, Recorder recorder, OwnTransaction transaction) {
        method = locks.method();
        this.transaction = transaction;
        this.call = call;
        this.locks = locks;
        this.recorder = recorder;
    }

    private static @Nullable BlockingCall of(MethodInvocation inner) {
        return ((ProxyMethodInvocation) inner).getUserAttribute(ATTRIBUTE) instanceof BlockingCall outer ? outer : null;
    }

    /** The advice just outside the method's {@code @Transactional}, which may have to wait for a connection. */
    static @Nullable Object beforeTransaction(MethodInvocation inner) throws Throwable {
        BlockingCall outer = of(inner);
        return outer == null ? inner.proceed() : outer.runTransaction(inner);
    }

    private @Nullable Object runTransaction(MethodInvocation inner) throws Throwable {
        transaction.workFollows();
        commitsUnseen = false;
        if (!started) {
            locks.startConnecting();
        }
        try {
            Object result = inner.proceed();
            if (commitsUnseen) {
                transaction.afterCommit(locks.holds(), method.annotation().guard());
            }
            return result;
        } finally {
            locks.stopConnecting();
        }
    }

    /** The advice just inside the method's {@code @Transactional}. */
    static @Nullable Object afterTransactionBegan(MethodInvocation inner) throws Throwable {
        BlockingCall outer = of(inner);
        return outer == null ? inner.proceed() : outer.observeTransaction(inner);
    }

    private @Nullable Object observeTransaction(MethodInvocation inner) throws Throwable {
        locks.stopConnecting();
        locks.enterAgainIfReleased();
        // Without an annotation, the advice may be that of the bean's other methods.
        if (!method.isTransactional() && (olderTransaction || !CallersTransaction.isActive())) {
            return inner.proceed();
        }
        CommitObserver.register(transaction, locks.holds(), method.annotation().guard());
        Object result;
        try {
            result = inner.proceed();
        } catch (Throwable failure) {
            checkIfCommitIsUnseen(null, failure); // Spring commits after a checked exception, such as an interrupt
            throw failure;
        }
        checkIfCommitIsUnseen(result, null);
        return result;
    }

    private void checkIfCommitIsUnseen(@Nullable Object result, @Nullable Throwable failure) {
        if (TransactionHoldBinder.commitsUnseen()) {
            Verdict.atEndOfWork(locks.holds()).throwIfLost(result, failure);
            commitsUnseen = CommitObserver.isNew();
        }
        if (commitsUnseen) {
            transaction.beforeCommit(locks.holds());
        }
    }

    /** The innermost advice: it runs inside the transaction that the method's own annotation has begun. */
    static @Nullable Object joinTransaction(MethodInvocation inner, TransactionGuard guard) throws Throwable {
        BlockingCall outer = of(inner);
        return outer == null ? inner.proceed() : outer.runInTransaction(inner, guard);
    }

    private @Nullable Object runInTransaction(MethodInvocation inner, TransactionGuard guard) throws Throwable {
        if (!started) {
            locks.connectIfContended();
            locks.enterAgainIfReleased();
            method.passHolds(inner.getArguments(), locks.holds());
            started = true;
        }
        TransactionHoldBinder.join(locks.entered());
        // The guard waits for an earlier holder's commit, so it must precede the check of entities.
        if (method.annotation().guard()) {
            guard.check(locks.holds(), locks.waitTimeLeft());
            locks.clearCachesIfNewGrant();
        }
        Object result = method.annotation().refresh() ? proceedWithCurrentEntities(inner) : proceed(inner);
        if (result instanceof CompletionStage<?> work) {
            work.thenAccept(method.lazyResults()::check);
            return result;
        }
        if (result instanceof Future<?>) {
            if (method.returnKind() == ReturnKind.VALUE) {
                method.lazyResults().check(result);
            }
            return result;
        }
        ReturnKind.checkValue(result);
        method.lazyResults().check(result);
        if (TransactionHoldBinder.commitsUnseen()) {
            Verdict.atEndOfWork(locks.holds()).throwIfLost(result, null);
        }
        return result;
    }

    private @Nullable Object proceedWithCurrentEntities(MethodInvocation inner) throws Throwable {
        return method.entityRules()
                .apply(locks.describeCall(olderTransaction), inner.getArguments(), () -> proceed(inner));
    }

    private @Nullable Object proceed(MethodInvocation inner) throws Throwable {
        return WorkRunner.<@Nullable Object, Throwable>run(
                locks.holds(), method.annotation().interruptOnLoss(), inner::proceed);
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

    public @Nullable Object run() throws Throwable {
        try {
            locks.enterUnlessTried();
            return runLocked();
        } catch (LockTimeoutException busy) {
            if (locks.awaited() == null) {
                throw busy; // the method's own exception
            }
            return whenBusy(busy);
        } catch (InterruptedException e) {
            if (locks.awaited() == null
                    || ReflectionUtils.declaresException(call.getMethod(), InterruptedException.class)) {
                throw e;
            }
            Thread.currentThread().interrupt();
            throw new CancellationException("The wait for the lock was interrupted. name=" + locks.awaited())
                    .initCause(e);
        }
    }

    private @Nullable Object whenBusy(LockTimeoutException busy) throws Throwable {
        try {
            return MethodSecurity.checkBeforeFallback(call, method.annotation(), busy);
        } catch (LockTimeoutException e) {
            if (!busy.equals(e)) {
                throw e; // a rule has called another locked method
            }
            return method.whenBusy(call, busy);
        }
    }

    private @Nullable Object runLocked() throws Throwable {
        Object result = null;
        Throwable failure = null;
        Verdict check;
        try {
            if (!method.suspendsTransaction()) {
                olderTransaction = CallersTransaction.isActive();
                TransactionHoldBinder.join(locks.entered());
            }
            call.setUserAttribute(ATTRIBUTE, this);
            result = locks.acquiredAny()
                    ? recorder.runUnder(
                            locks.holds().getFirst(), transaction, () -> method.proceed(call, locks.holds()))
                    : method.proceed(call, locks.holds());
            if (result instanceof CompletionStage<?> work
                    && !work.toCompletableFuture().isDone()) {
                return holdUntilDone(work.toCompletableFuture());
            }
            if (result instanceof Future<?> work && !work.isDone() && method.returnKind() == ReturnKind.FUTURE) {
                transaction.workFollows();
                result = awaited(work);
            }
        } catch (Throwable e) {
            failure = e;
            locks.warnIfStarvedByWaiters(e);
            if (MethodSecurity.hasDenied(call, e)) {
                locks.dropMinimumHoldTimes();
            }
        } finally {
            check = Verdict.atEndOfWork(locks.holds());
            ReentrantHold.leave(locks.entered());
        }
        Optional<Throwable> thrown = transaction.failureOf(check, result, failure);
        if (thrown.isPresent()) {
            throw thrown.get();
        }
        return result;
    }

    /** A plain future tells nobody of its end. It comes from {@code @Async}, whose thread would wait anyway. */
    private static Future<?> awaited(Future<?> work) throws InterruptedException {
        try {
            return CompletableFuture.completedFuture(work.get());
        } catch (ExecutionException failed) {
            return work;
        }
    }

    /** Cancelling the returned future releases nothing, because the work behind a future goes on. */
    private CompletableFuture<?> holdUntilDone(CompletableFuture<?> work) {
        CompletableFuture<@Nullable Object> outcome = new CompletableFuture<>();
        transaction.workFollows();
        locks.entered().forEach(held -> held.keepFor(work));
        Executor stages = Stages.forCaller();
        LossWatch watch = LossWatch.start(locks.holds(), _ -> stages.execute(() -> work.cancel(true)));
        work.whenComplete((result, failure) -> {
            watch.close();
            Verdict check = Verdict.atEndOfWork(locks.holds());
            CompletableFuture<?> released = ReentrantHold.releaseAsync(locks.entered().stream()
                    .filter(held -> held.futureEnded(work))
                    .toList());
            released.whenCompleteAsync(
                    (release, unanswered) -> transaction
                            .failureOf(check, result, failure)
                            .ifPresentOrElse(outcome::completeExceptionally, () -> outcome.complete(result)),
                    stages);
        });
        return outcome;
    }
}

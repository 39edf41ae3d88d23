package io.locker.spring.reactive;

import io.locker.api.Hold;
import io.locker.api.Loss;
import io.locker.internal.work.LossWatch;
import io.locker.internal.work.WorkRunner.Verdict;
import io.locker.spring.method.LockedMethod;
import io.locker.spring.transaction.CallersTransaction;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.MonoSink;

/** One piece of reactive work that is a user of a scope, from its creation until it ends or is cancelled. */
final class LockedWork {
    /** How long the outcome waits for other users, which usually only have to return from Reactor's own code. */
    private static final long GRACE_MILLIS = 250;

    private final LockedMethod method;
    private final HoldScope scope;
    private final Executor stages;
    private final AtomicBoolean left = new AtomicBoolean();
    private volatile boolean begun;
    private volatile boolean isResponse;
    private volatile boolean handedOver;

    /** Takes over one use of the scope. */
    LockedWork(LockedMethod method, HoldScope scope, Executor stages) {
        this.method = method;
        this.scope = scope;
        this.stages = stages;
    }

    /** Runs the work under the scope's holds, until one of them is lost before the method's commit has begun. */
    Flux<Object> watch(Flux<Object> work) {
        Flux<Object> checked = Flux.defer(() -> {
            scope.plainHolds().forEach(Hold::check);
            begun = true;
            return work;
        });
        return RunningTasks.track(scope, inScope(checked)).takeUntilOther(Mono.create(this::signalLoss));
    }

    private void signalLoss(MonoSink<Loss> sink) {
        LossWatch watch = LossWatch.start(scope.plainHolds(), loss -> {
            if (!scope.ownTransaction().hasBegunToCommit()) {
                stages.execute(() -> sink.success(loss));
            }
        });
        sink.onDispose(watch::close);
    }

    /** Lets the calls and transactions of some work find the scope. */
    Flux<Object> inScope(Flux<Object> work) {
        return work.contextWrite(context -> context.put(HoldScope.class, scope));
    }

    /**
     * Makes each subscription by inner advice a user of the scope. A cache, for example, subscribes without the
     * subscriber's context, and passes no cancellation on. A loss is a failure, so that it keeps no partial result.
     */
    static Flux<Object> asUserOf(HoldScope scope, LockedMethod method, Flux<Object> work) {
        return Flux.deferContextual(subscriber -> {
            if (!scope.join()) {
                // Only advice that has left the subscription behind still waits for an answer.
                return scope.equals(HoldScope.in(subscriber)) ? Flux.never() : Flux.error(HoldScope.tooLate());
            }
            LockedWork user = new LockedWork(method, scope, ReactiveThreads.stages());
            return user.watch(work)
                    .concatWith(Mono.fromRunnable(() -> {
                        if (!scope.ownTransaction().hasBegunToCommit()) {
                            scope.plainHolds().forEach(Hold::check);
                        }
                    }))
                    .doOnTerminate(user::leave)
                    .doFinally(signal -> user.leave());
        });
    }

    /** A transaction rolls back what a cancelled call has sent. Without one, nothing says when a request has ended. */
    private void warnOfCancellation() {
        ReactiveThreads.warn(
                method,
                "A @Locked method was cancelled outside of a transaction. If it had sent a write, that can take"
                        + " effect after the release. Make each write in a transaction, or check the fencing"
                        + " token with it.");
    }

    /** Leaves the scope at the end of the work, and reports that end after the release, or else the loss. */
    Flux<Object> endingWith(Flux<Object> work) {
        Flux<Object> ending = work.onErrorResume(this::finish).concatWith(Mono.defer(() -> finish(null)));
        // Not eager: a cancellation reaches the work, which starts its rollback, before the scope is left.
        return Flux.using(() -> this, same -> ending, LockedWork::leaveIfCancelled, false);
    }

    private void leaveIfCancelled() {
        if (begun && !left.get()) {
            boolean rollsBack = CallersTransaction.isSupported() && ReactiveTransactions.cancelled(scope);
            if (!rollsBack && (isResponse || !method.isTransactional() || method.suspendsTransaction())) {
                warnOfCancellation();
            }
        }
        leave();
    }

    /** Runs the body of a response, which the method's own transaction does not cover. */
    Flux<Object> write(Flux<Object> body) {
        isResponse = true;
        scope.ownTransaction().workFollows();
        return endingWith(watch(body));
    }

    /** Notes that other work continues under the holds, so that the end of this one waits for no release. */
    void handOver() {
        handedOver = true;
    }

    boolean hasLeft() {
        return left.get();
    }

    void leave() {
        if (!left.getAndSet(true)) {
            scope.leaveAtOnce();
        }
    }

    /**
     * An operator such as {@code timeout} may have abandoned code or a commit that still runs, whatever the outcome is.
     * That keeps the lock, but the subscriber does not wait for it.
     */
    private Mono<Object> finish(@Nullable Throwable failure) {
        if (failure != null && !begun && scope.holds().findAny().isEmpty()) {
            leave();
            return Mono.error(failure); // on this thread, whose user and tenant a fallback may need
        }
        Verdict check = Verdict.atEndOfWork(scope.plainHolds());
        RunningTasks.leaveOnThisThread(scope);
        if (CallersTransaction.isSupported() && check.failureOf(null, failure).isPresent()) {
            ReactiveTransactions.cancelled(scope); // a loss or a timeout cancels the work
        }
        leave();
        long grace = handedOver || failure instanceof TimeoutException ? 0 : GRACE_MILLIS;
        CompletableFuture<Boolean> ended = ReactiveThreads.offEventLoop(
                        () -> scope.idle().copy().completeOnTimeout(false, grace, TimeUnit.MILLISECONDS))
                .thenCompose(inTime -> inTime ? scope.released() : CompletableFuture.completedFuture(false));
        return ReactiveThreads.await(ended, stages)
                .then(Mono.defer(() -> scope.ownTransaction()
                        .failureOf(check, null, failure)
                        .map(Mono::error)
                        .orElse(Mono.empty())));
    }
}

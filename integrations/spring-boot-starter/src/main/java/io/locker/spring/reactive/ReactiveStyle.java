package io.locker.spring.reactive;

import io.locker.api.Hold;
import io.locker.api.LockTimeoutException;
import io.locker.internal.framework.OwnTransaction;
import io.locker.spring.call.CallContext;
import io.locker.spring.call.CallStyle;
import io.locker.spring.hold.Body;
import io.locker.spring.hold.LockRequest;
import io.locker.spring.method.LockedMethod;
import io.locker.spring.method.MethodSecurity;
import io.locker.spring.method.ReturnKind;
import io.locker.spring.transaction.CallersTransaction;
import io.locker.spring.transaction.CommitObserver;
import io.locker.spring.transaction.R2dbcGuard;
import io.locker.spring.transaction.TransactionGuard;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.ProxyMethodInvocation;
import reactor.core.publisher.Flux;

/** The style of a method whose work starts with each subscription: a Mono, a Flux, a Flow or a suspending function. */
public class ReactiveStyle implements CallStyle {
    /** Is bound while a blocking transaction manager runs the scope's method. A reactive one runs it later. */
    private static final ScopedValue<HoldScope> BEGINNING = ScopedValue.newInstance();

    private final LockedMethod method;
    private final CallContext context;

    public ReactiveStyle(LockedMethod method, CallContext context) {
        this.method = method;
        this.context = context;
        ReactorHooks.installFor(context);
    }

    /** Returns the publisher. A Mono gives its value after the release, unless abandoned work delays that. */
    @Override
    public Object call(ProxyMethodInvocation call) {
        List<LockRequest> requests = method.requestsFor(call.getArguments(), context.locker());
        Flux<Object> locked = ReactiveCall.Assembly.of(method, call, requests, context.threads())
                .locked(scope -> proceed(call, scope))
                .onErrorResume(ScopeLocks.Busy.class, busy -> whenBusy(call, busy.timeout));
        return toResult(locked);
    }

    /**
     * Returns a publisher that takes one lock for each subscription, and records the work under it.
     *
     * @param recorder records the start, and returns what records the end before the release; both may block
     */
    protected Flux<Object> recorded(
            ProxyMethodInvocation call,
            LockRequest lock,
            BiFunction<Hold, OwnTransaction, Consumer<@Nullable Throwable>> recorder) {
        Executor stages = ReactiveThreads.stages();
        return ReactiveCall.Assembly.of(method, call, List.of(lock), context.threads())
                .locked(scope -> {
                    AtomicReference<@Nullable Throwable> failure = new AtomicReference<>(new CancellationException());
                    CompletableFuture<Consumer<@Nullable Throwable>> begun = CompletableFuture.supplyAsync(
                            () -> recorder.apply(scope.plainHolds().getFirst(), scope.ownTransaction()), stages);
                    scope.atEnd(() -> begun.thenAcceptAsync(end -> end.accept(failure.get()), stages));
                    return ReactiveThreads.await(begun, stages)
                            .thenMany(proceed(call, scope))
                            .doOnComplete(() -> failure.set(null))
                            .doOnError(failure::set);
                })
                .onErrorResume(ScopeLocks.Busy.class, busy -> whenBusy(call, busy.timeout));
    }

    /**
     * Returns a publisher, for one subscription, that runs the rest of a call under a hold which the caller has
     * acquired and will release. It cancels the work at a loss, and then fails.
     *
     * @param unused runs when the work, its threads and its transactions have ended, which can be after a cancellation
     */
    protected Flux<Object> runUnder(Hold hold, ProxyMethodInvocation call, Consumer<OwnTransaction> unused) {
        Executor stages = ReactiveThreads.stages();
        return Flux.deferContextual(subscriber -> {
            HoldScope scope = new HoldScope(HoldScope.in(subscriber), null);
            scope.add(ScopedHold.of(hold, 0));
            scope.atEnd(() -> CompletableFuture.runAsync(() -> unused.accept(scope.ownTransaction()), stages));
            LockedWork work = new LockedWork(method, scope, stages);
            return work.endingWith(work.watch(proceed(call, scope)));
        });
    }

    /** Returns a publisher as the type that the method's proxy must get. */
    protected Object toResult(Flux<Object> work) {
        return switch (method.returnKind()) {
            case MONO -> work.singleOrEmpty();
            case FLOW -> Flows.fromFlux(work);
            default -> work;
        };
    }

    private Flux<Object> proceed(ProxyMethodInvocation call, HoldScope scope) {
        Body inner = () -> new ScopedInvocation(method, call, scope).resume();
        return inCallersContext(call, RunningTasks.track(scope, Publishers.deferred(inner)));
    }

    private Flux<Object> inCallersContext(ProxyMethodInvocation call, Flux<Object> work) {
        return method.hasCoroutines() ? Coroutines.inCallersContext(method, call.getArguments(), work) : work;
    }

    private Flux<Object> whenBusy(ProxyMethodInvocation call, LockTimeoutException busy) {
        Body check = () -> MethodSecurity.checkBeforeFallback(call, method.annotation(), busy);
        return inCallersContext(call, Publishers.deferred(check))
                .onErrorResume(busy::equals, permitted -> Publishers.deferred(() -> method.whenBusy(call, busy)));
    }

    @Override
    public @Nullable Object beforeTransaction(MethodInvocation inner) throws Throwable {
        if (!method.isTransactional()) {
            return inner.proceed();
        }
        HoldScope scope = ((ScopedInvocation) inner).scope();
        Flux<Object> transaction = ReactiveCommitObserver.around(
                Publishers.toFlux(ScopedValue.where(BEGINNING, scope).call(inner::proceed)));
        scope.ownTransaction().workFollows();
        // The caller's transaction does not begin here, and its rollback must follow that of this method.
        return toResult(LockedWork.asUserOf(
                scope,
                method,
                Flux.deferContextual(
                        subscriber -> scope.transaction() == null || !ReactiveTransactions.isManaged(subscriber)
                                ? TransactionStart.around(transaction)
                                : transaction.contextWrite(outer -> outer.delete(TransactionStart.class)))));
    }

    @Override
    public @Nullable Object afterTransactionBegan(MethodInvocation inner) throws Throwable {
        if (!method.isTransactional()) {
            return inner.proceed();
        }
        ScopedInvocation call = (ScopedInvocation) inner;
        HoldScope scope = call.scope();
        // A blocking transaction manager covers only the call itself, which therefore must not be deferred.
        boolean onThread = CallersTransaction.isActive();
        boolean guarded = method.annotation().guard();
        if (onThread && !method.isSuspending() && BEGINNING.isBound() && scope.equals(BEGINNING.get())) {
            CommitObserver.register(scope.ownTransaction(), scope.plainHolds(), guarded);
        }
        Flux<Object> work = onThread ? Publishers.toFlux(call.proceed()) : Publishers.deferred(call::resume);
        return toResult(TransactionStart.inside(Flux.deferContextual(subscriber -> {
            if (onThread && !CallersTransaction.isActive() && !ReactiveTransactions.isManaged(subscriber)) {
                warnOfEndedTransaction();
            }
            boolean ofCaller = !subscriber.hasKey(TransactionStart.class);
            scope.ownTransaction().workFollows();
            ReactiveCommitObserver.register(scope, guarded, subscriber);
            ReactiveTransactions.joinInner(scope, subscriber);
            if (ofCaller && method.suspendsTransaction()) {
                ReactiveTransactions.joinSuspending(scope, subscriber);
            }
            Flux<Object> tracked = RunningTasks.track(scope, work);
            return method.hasCoroutines() && (!ofCaller || method.suspendsTransaction())
                    ? ReactiveTransactions.rollingBackAfterCoroutines(scope, subscriber, tracked)
                    : tracked;
        })));
    }

    /** The body of any other function runs in that transaction, and may have done all that needs it. */
    private void warnOfEndedTransaction() {
        if (method.isSuspending()) {
            ReactiveThreads.warn(
                    method,
                    "A suspending @Locked function runs without a transaction, because a blocking transaction"
                            + " manager commits before the function starts. Remove suspend, or call a"
                            + " @Transactional method of another bean from the function.");
        }
    }

    @Override
    public @Nullable Object beforeMethod(MethodInvocation inner, TransactionGuard guard) throws Throwable {
        ScopedInvocation call = (ScopedInvocation) inner;
        HoldScope scope = call.scope();
        if (context.threads().markAsUsed(scope.plainHolds())) {
            CallersTransaction.clearCaches();
        }
        Body body = () -> {
            Object result = RunningTasks.run(scope, () -> {
                scope.plainHolds().forEach(Hold::check);
                return call.resume();
            });
            return method.returnKind() == ReturnKind.FLOW ? Coroutines.counted(result, scope) : result;
        };
        boolean guarded = method.annotation().guard();
        Flux<Object> work = guarded ? Publishers.deferred(body) : Publishers.toFlux(body.run());
        // A cancellation passes a flow with a delay, so it may have reached the transaction but not yet the guard.
        Flux<Object> wanted = method.isTransactional() ? TransactionStart.inside(work) : work;
        return toResult(LockedWork.asUserOf(
                scope,
                method,
                guarded
                        ? R2dbcGuard.checkBefore(
                                RunningTasks.track(scope, wanted),
                                guard,
                                scope.plainHolds(),
                                scope::waitTimeLeft,
                                ReactiveThreads.stages())
                        : wanted));
    }
}

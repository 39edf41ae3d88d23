package io.locker.spring.reactive;

import io.locker.api.LockTimeoutException;
import io.locker.internal.holding.RunningCalls;
import io.locker.spring.Locked;
import io.locker.spring.call.CallHolds;
import io.locker.spring.hold.LockRequest;
import io.locker.spring.hold.ReentrantHold;
import io.locker.spring.hold.ThreadHolds;
import io.locker.spring.method.LockedMethod;
import io.locker.spring.method.MethodSecurity;
import io.locker.spring.method.ReturnKind;
import io.locker.spring.transaction.CallersTransaction;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.ProxyMethodInvocation;
import reactor.core.CoreSubscriber;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.util.context.ContextView;

/** One subscription to the result of a {@link Locked} method. It takes the locks, and then calls the method. */
final class ReactiveCall {
    private final Assembly assembly;
    private final LockedMethod method;
    private final ContextView context;
    private final HoldScope scope;
    private final @Nullable TransactionHolds ofThread;
    private final List<ReentrantHold> ofSubscriber;
    private final StartingThread starting;
    private final ScopeLocks locks;
    private final LockedWork work;
    private volatile @Nullable ResponseBody body;

    /**
     * What all subscriptions to one result have in common.
     *
     * @param ofCaller the holds of the thread that called the method
     */
    record Assembly(
            LockedMethod method,
            ProxyMethodInvocation call,
            List<LockRequest> requests,
            ThreadHolds threads,
            List<ReentrantHold> ofCaller,
            Executor stages) {

        static Assembly of(
                LockedMethod method, ProxyMethodInvocation call, List<LockRequest> requests, ThreadHolds threads) {
            return new Assembly(
                    method, call, requests, threads, threads.of(Thread.currentThread()), ReactiveThreads.stages());
        }

        /** Returns a publisher that takes the locks for each subscription, and runs the work under them. */
        Flux<Object> locked(Function<HoldScope, Flux<Object>> work) {
            return new SubscriberDefer(subscriber -> {
                ReactiveCall subscription = new ReactiveCall(this, subscriber);
                return subscription
                        .run(work)
                        .onErrorMap(
                                ScopeLocks.Busy.class,
                                busy -> new ScopeLocks.Busy(subscription.explained(busy.timeout)));
            });
        }
    }

    private ReactiveCall(Assembly assembly, CoreSubscriber<?> subscriber) {
        this.assembly = assembly;
        context = subscriber.currentContext();
        method = assembly.method();
        scope = CallersTransaction.isSupported()
                ? ReactiveTransactions.newScope(method, context)
                : new HoldScope(HoldScope.in(context), null);
        assembly.requests().stream().findFirst().ifPresent(scope::waitsFor);
        ofSubscriber = assembly.threads().of(Thread.currentThread());
        starting = StartingThread.of(assembly, context, SubscriberDefer.isDetached(subscriber));
        ofThread = TransactionHolds.of(assembly, subscriber, starting);
        locks = new ScopeLocks(method, scope, context, starting, ofThread);
        work = new LockedWork(method, scope, assembly.stages());
    }

    private Flux<Object> run(Function<HoldScope, Flux<Object>> source) {
        Flux<Object> results = ResponseBody.yieldTo(assembly.requests(), context, locks.enter(assembly.requests()))
                .thenMany(Flux.defer(() -> work.watch(Flux.defer(() -> {
                    begin();
                    return source.apply(scope);
                }))))
                .map(this::inspect)
                .onErrorResume(this::isDenied, this::dropMinimumHoldTimes);
        return work.endingWith(results)
                .doOnCancel(() -> starting.cancelled().complete(true))
                .doOnError(failure -> Optional.ofNullable(body).ifPresent(ResponseBody::abandon))
                .doFinally(signal -> Optional.ofNullable(body).ifPresent(unwritten -> unwritten.expectWrite(context)));
    }

    /** Runs as a user of the scope, once it has all its locks. */
    private void begin() {
        RunningCalls.Call running =
                assembly.threads().runningCalls().begin(method.method().getName());
        running.detach();
        HoldScope transaction =
                scope.transaction() != null && !method.suspendsTransaction() && ReactiveTransactions.isActive(context)
                        ? scope.transaction()
                        : null;
        boolean isKept = transaction != null && !locks.acquired().isEmpty();
        CompletableFuture<?> _ =
                (transaction != null && isKept ? transaction : scope).released().thenRun(running::close);
        if (ofThread != null && !method.suspendsTransaction()) {
            ofThread.keep(method, starting);
        }
        if (transaction != null) {
            locks.passTo(transaction);
        }
    }

    private Object inspect(Object value) {
        if (method.returnKind() == ReturnKind.MONO && ResponseBody.isIn(value) && scope.join()) {
            ResponseBody lazy =
                    new ResponseBody(assembly, new LockedWork(method, scope, assembly.stages()), this::lockAgain);
            body = lazy;
            work.handOver();
            // A cancellation may have come first.
            if (work.hasLeft()) {
                lazy.abandon();
            }
            warnIfUnguarded(value);
            return lazy.coverIn(value, context);
        }
        method.lazyResults().check(value, ReactiveThreads::log);
        return value;
    }

    private void warnIfUnguarded(Object response) {
        if (method.annotation().guard() && ResponseBody.isPublisherIn(response)) {
            ReactiveThreads.warn(
                    method,
                    "The body of a @Locked handler's response runs under the lock, but after the transaction"
                            + " that the guard has checked. Do the work before you build the response.");
        }
    }

    private Flux<Object> lockAgain(Flux<Object> lateBody) {
        ReactiveThreads.warn(
                method,
                "The response of a @Locked handler was written late or twice, so its body runs under a new"
                        + " hold. Do the work before you build the response, and pass the result to bodyValue.");
        return assembly.locked(same -> lateBody).onErrorMap(ScopeLocks.Busy.class, busy -> busy.timeout);
    }

    /** Nothing tells whether a blocking caller awaits this call, so only the timeout can name that cause. */
    private LockTimeoutException explained(LockTimeoutException timeout) {
        boolean isHeldByCaller = Stream.concat(assembly.ofCaller().stream(), ofSubscriber.stream())
                .anyMatch(held -> held.isInCall()
                        && held.hold().name().equals(timeout.seen().name()));
        return isHeldByCaller
                ? new LockTimeoutException(
                        timeout.seen(),
                        "why=The caller is a blocking @Locked method that holds this lock, so it waits for itself if it"
                                + " awaits this reactive call. Call an unlocked method there, and pass it the Hold.")
                : timeout;
    }

    private boolean isDenied(Throwable failure) {
        return !method.releasesAtOnce() && MethodSecurity.hasDenied(assembly.call(), failure);
    }

    /** A method that has not run has not earned its {@code holdAtLeast}. */
    private Mono<Object> dropMinimumHoldTimes(Throwable denial) {
        Runnable drop = () -> locks.acquired().forEach(CallHolds::dropMinimumHoldTime);
        return ReactiveThreads.await(CompletableFuture.runAsync(drop, assembly.stages()), assembly.stages())
                .then(Mono.error(denial));
    }
}

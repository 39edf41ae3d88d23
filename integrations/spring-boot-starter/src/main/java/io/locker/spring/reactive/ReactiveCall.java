package io.locker.spring.reactive;

import io.locker.api.Hold;
import io.locker.api.LockTimeoutException;
import io.locker.internal.holding.LossCheck;
import io.locker.internal.holding.RunningCalls;
import io.locker.spring.Locked;
import io.locker.spring.call.CallHolds;
import io.locker.spring.hold.FixedModeHold;
import io.locker.spring.hold.LockRequest;
import io.locker.spring.method.LockedMethod;
import io.locker.spring.method.MethodSecurity;
import io.locker.spring.method.ReturnKind;
import io.locker.spring.transaction.CallersTransaction;
import io.micrometer.observation.Observation;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Publisher;
import org.springframework.aop.ProxyMethodInvocation;
import org.springframework.transaction.reactive.TransactionContext;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;
import reactor.util.context.ContextView;

/**
 * One call of a {@link Locked} method that returns a publisher. Each subscription takes the lock and calls the method.
 */
record ReactiveCall(LockedMethod method, ProxyMethodInvocation call, List<LockRequest> requests, RunningCalls running) {
    /** How long the outcome waits for other threads, which usually only have to return from Reactor's own code. */
    private static final long GRACE_MILLIS = 250;

    /** The value of {@code ObservationThreadLocalAccessor.KEY}, whose class needs an optional library. */
    private static final String OBSERVATION_KEY = "micrometer.observation";

    private interface Source {
        @Nullable
        Object publisher() throws Throwable;
    }

    /** Returns the Mono or Flux. A Mono gives its value after the release, unless abandoned code delays that. */
    Object assemble() {
        Flux<Object> locked = Flux.deferContextual(context -> {
                    if (CallersTransaction.isSupported()
                            && !method.suspendsTransaction()
                            && Transactions.isActive(context)) {
                        method.callersTransaction().warnOfReactiveTransaction();
                    }
                    return acquireRest(List.of(), new RunningTasks(), System.nanoTime(), context);
                })
                .onErrorResume(Busy.class, busy -> whenBusy(busy.timeout));
        return method.returnKind() == ReturnKind.MONO ? locked.singleOrEmpty() : locked;
    }

    private Flux<Object> whenBusy(LockTimeoutException busy) {
        return deferred(() -> MethodSecurity.checkBeforeFallback(call, method.annotation(), busy))
                .onErrorResume(busy::equals, permitted -> deferred(() -> method.whenBusy(call, busy)));
    }

    /** The part that needs spring-tx. */
    private static final class Transactions {
        static boolean isActive(ContextView context) {
            return context.<TransactionContext>getOrEmpty(TransactionContext.class)
                    .filter(TransactionContext::isActualTransactionActive)
                    .isPresent();
        }
    }

    /** Distinguishes this call's timeout from one that the method itself throws. */
    private static final class Busy extends RuntimeException {
        private static final long serialVersionUID = 1L;
        private final LockTimeoutException timeout;

        Busy(LockTimeoutException timeout) {
            super(timeout);
            this.timeout = timeout;
        }
    }

    private Flux<Object> acquireRest(List<Hold> holds, RunningTasks tasks, long start, ContextView context) {
        if (holds.size() == requests.size()) {
            return Flux.using(this::begin, begun -> workUnder(holds, tasks), begun -> endWhenIdle(begun, tasks), false);
        }
        LockRequest next =
                holds.isEmpty() ? requests.get(0) : requests.get(holds.size()).waitingSince(start);
        // Not eager: a cancellation reaches the work before the lock is released.
        return Flux.using(
                () -> acquireInTrace(next, context),
                claim -> offCallbackThread(claim)
                        .onErrorMap(LockTimeoutException.class, Busy::new)
                        .map(hold -> Stream.concat(holds.stream(), Stream.of(FixedModeHold.of(hold)))
                                .toList())
                        .flatMapMany(more -> acquireRest(more, tasks, start, context)),
                claim -> abandon(claim, tasks),
                false);
    }

    /**
     * Observers look for the caller's observation on the thread, whereas WebFlux keeps it in the subscriber's context.
     */
    private static CompletableFuture<Hold> acquireInTrace(LockRequest request, ContextView context) {
        return context.getOrEmpty(OBSERVATION_KEY).orElse(null) instanceof Observation caller
                ? caller.scoped(request::acquireAsync)
                : request.acquireAsync();
    }

    private RunningCalls.Call begin() {
        RunningCalls.Call begun = running.begin(call.getMethod().getName());
        begun.detach();
        method.tellShutdown(begun);
        return begun;
    }

    private static void endWhenIdle(RunningCalls.Call begun, RunningTasks tasks) {
        CompletableFuture<?> unused = tasks.finish().thenRun(begun::close);
    }

    private Flux<Object> workUnder(List<Hold> holds, RunningTasks tasks) {
        CompletableFuture<?> lost =
                CompletableFuture.anyOf(holds.stream().map(Hold::lost).toArray(CompletableFuture<?>[]::new));
        return tasks.track(deferred(() -> method.proceed(call, holds)))
                .takeUntilOther(offCallbackThread(lost))
                .doOnError(
                        failure -> !method.releasesAtOnce() && MethodSecurity.hasDenied(call, failure),
                        denial -> holds.forEach(CallHolds::dropMinimumHoldTime))
                .onErrorResume(failure -> finish(holds, tasks, failure))
                .concatWith(Mono.defer(() -> finish(holds, tasks, null)));
    }

    /**
     * Ends the subscription. An operator such as {@code timeout} may have abandoned code that still runs, whatever the
     * outcome is. That code keeps the lock, but the subscriber does not wait for it.
     */
    private static Mono<Object> finish(List<Hold> holds, RunningTasks tasks, @Nullable Throwable failure) {
        LossCheck check = LossCheck.atEndOfWork(holds);
        CompletableFuture<Boolean> idle =
                tasks.runElsewhere() ? tasks.finish() : CompletableFuture.completedFuture(true);
        CompletableFuture<Void> released = idle.thenCompose(ignored ->
                CompletableFuture.allOf(holds.stream().map(Hold::releaseAsync).toArray(CompletableFuture<?>[]::new)));
        long grace = failure instanceof TimeoutException ? 0 : GRACE_MILLIS;
        return offCallbackThread(idle.copy()
                        .completeOnTimeout(false, grace, TimeUnit.MILLISECONDS)
                        .thenCompose(inTime -> inTime ? released : CompletableFuture.completedFuture(null)))
                .onErrorComplete() // the client retries a release that has no answer
                .then(Mono.defer(
                        () -> check.failureOf(null, failure).map(Mono::error).orElse(Mono.empty())));
    }

    /** Leaves the queue, or releases as soon as no thread runs the method's code any more. */
    private static void abandon(CompletableFuture<Hold> claim, RunningTasks tasks) {
        claim.cancel(false);
        CompletableFuture<?> unused = tasks.finish().thenCompose(idle -> claim).thenCompose(Hold::releaseAsync);
    }

    private static <T> Mono<T> offCallbackThread(CompletableFuture<T> future) {
        return Mono.fromFuture(future, true).publishOn(Schedulers.boundedElastic());
    }

    private static Flux<Object> deferred(Source source) {
        return Flux.defer(() -> {
            try {
                return source.publisher() instanceof Publisher<?> publisher
                        ? Flux.<Object>from(publisher)
                        : Flux.empty();
            } catch (Throwable e) {
                return Flux.error(e);
            }
        });
    }
}

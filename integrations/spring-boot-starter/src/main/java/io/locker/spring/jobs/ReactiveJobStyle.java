package io.locker.spring.jobs;

import io.locker.api.FencingToken;
import io.locker.api.Hold;
import io.locker.api.LockName;
import io.locker.jobs.scheduling.RunOffer;
import io.locker.jobs.scheduling.ScheduledRun;
import io.locker.spring.call.CallContext;
import io.locker.spring.call.CallStyle;
import io.locker.spring.call.Stages;
import io.locker.spring.hold.LockRequest;
import io.locker.spring.method.LockedMethod;
import io.locker.spring.reactive.ReactiveStyle;
import io.locker.spring.transaction.TransactionGuard;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.ProxyMethodInvocation;
import reactor.core.Disposable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.util.context.ContextView;

/**
 * Calls a job's method whose work starts with a subscription. Spring subscribes for each tick on the scheduler's
 * thread, so the subscription, and not the call, tells a tick from a direct call.
 */
public final class ReactiveJobStyle implements CallStyle {
    private final LockedMethod method;
    private final JobMethod job;
    private final ScheduledJobs jobs;
    private final CallContext context;
    private final ReactiveStyle reactive;

    /** The holds whose runs are being recorded. A nested call shares the hold, and is part of the same run. */
    private final Set<Map.Entry<LockName, FencingToken>> recorded = ConcurrentHashMap.newKeySet();

    public ReactiveJobStyle(LockedMethod method, JobMethod job, ScheduledJobs jobs, CallContext context) {
        this.method = method;
        this.job = job;
        this.jobs = jobs;
        this.context = context;
        reactive = new ReactiveStyle(method, context);
    }

    @Override
    public Object call(ProxyMethodInvocation call) {
        return reactive.toResult(Flux.deferContextual(subscriber -> {
            BeanJob called = job.jobNamed(job.name().of(call.getThis()));
            return jobs.takeCall(called)
                    .map(offer -> offer.get()
                            .map(made -> runIfDue(made, call, subscriber))
                            .orElseGet(Flux::empty))
                    .orElseGet(() -> runDirectly(called, call));
        }));
    }

    private Flux<Object> runDirectly(BeanJob called, ProxyMethodInvocation call) {
        LockRequest lock = new LockRequest(context.locker(), called.name(), method.annotation(), job.options());
        return reactive.recorded(call, lock, hold -> {
            if (!recorded.add(keyOf(hold))) {
                return failure -> {};
            }
            return called.scheduled().beginUnder(hold).andThen(failure -> recorded.remove(keyOf(hold)));
        });
    }

    private Flux<Object> runIfDue(RunOffer offer, ProxyMethodInvocation call, ContextView subscriber) {
        try {
            return offer.begin()
                    .map(run -> Mono.fromFuture(start(run, call, subscriber), true)
                            .ignoreElement()
                            .flux())
                    .orElseGet(Flux::empty);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Flux.error(e);
        }
    }

    /**
     * Starts the work, and returns a future for the end of the run. The work has a subscriber of its own, because
     * Spring cancels the scheduler's as soon as the shutdown begins, whereas a run may finish.
     */
    private CompletableFuture<Object> start(ScheduledRun run, ProxyMethodInvocation call, ContextView subscriber) {
        CompletableFuture<Boolean> idle = new CompletableFuture<>();
        CompletableFuture<Optional<Throwable>> outcome = new CompletableFuture<>();
        CompletableFuture<Object> ended = new CompletableFuture<>();
        CompletableFuture<?> unused = outcome.thenAcceptBothAsync(
                idle, (failure, done) -> end(run, failure.orElse(null), ended), Stages.forCaller());
        recorded.add(keyOf(run.hold()));
        run.detach();
        Disposable unusedSubscription = reactive.runUnder(run.hold(), call, () -> idle.complete(true))
                .contextWrite(subscriber)
                .subscribe(
                        ignored -> {},
                        failure -> outcome.complete(Optional.of(failure)),
                        () -> outcome.complete(Optional.empty()));
        return ended;
    }

    private void end(ScheduledRun run, @Nullable Throwable failure, CompletableFuture<Object> ended) {
        Throwable outcome = failure;
        recorded.remove(keyOf(run.hold()));
        try {
            run.end(failure);
        } catch (RuntimeException lost) {
            outcome = lost;
        }
        boolean unused = outcome == null ? ended.complete(true) : ended.completeExceptionally(outcome);
    }

    private static Map.Entry<LockName, FencingToken> keyOf(Hold hold) {
        return Map.entry(hold.name(), hold.token());
    }

    @Override
    public @Nullable Object beforeTransaction(MethodInvocation inner) throws Throwable {
        return reactive.beforeTransaction(inner);
    }

    @Override
    public @Nullable Object afterTransactionBegan(MethodInvocation inner) throws Throwable {
        return reactive.afterTransactionBegan(inner);
    }

    @Override
    public @Nullable Object beforeMethod(MethodInvocation inner, TransactionGuard guard) throws Throwable {
        return reactive.beforeMethod(inner, guard);
    }
}

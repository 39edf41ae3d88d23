package io.locker.spring.jobs;

import io.locker.api.FencingToken;
import io.locker.api.Hold;
import io.locker.api.LockName;
import io.locker.internal.framework.OwnTransaction;
import io.locker.jobs.scheduling.RunOffer;
import io.locker.jobs.scheduling.ScheduledRun;
import io.locker.spring.call.CallContext;
import io.locker.spring.call.Stages;
import io.locker.spring.method.LockedMethod;
import io.locker.spring.reactive.ReactiveStyle;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.ProxyMethodInvocation;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.util.context.ContextView;

/**
 * Calls a job's method whose work starts with a subscription. Spring subscribes for each tick on the scheduler's
 * thread, so the subscription, and not the call, tells a tick from a direct call.
 */
public final class ReactiveJobStyle extends ReactiveStyle {
    private final JobMethod job;
    private final ScheduledJobs jobs;

    /** The holds whose runs are being recorded. A nested call shares the hold, and is part of the same run. */
    private final Set<Map.Entry<LockName, FencingToken>> recorded = ConcurrentHashMap.newKeySet();

    public ReactiveJobStyle(LockedMethod method, JobMethod job, ScheduledJobs jobs, CallContext context) {
        super(method, context);
        this.job = job;
        this.jobs = jobs;
    }

    @Override
    public Object call(ProxyMethodInvocation call) {
        return toResult(Flux.deferContextual(subscriber -> {
            BeanJob called = job.jobOf(call.getThis());
            return jobs.takeCall(called)
                    .map(offer -> offer.get()
                            .map(made -> runIfDue(made, call, subscriber))
                            .orElseGet(Flux::empty))
                    .orElseGet(() -> runDirectly(called, call));
        }));
    }

    private Flux<Object> runDirectly(BeanJob called, ProxyMethodInvocation call) {
        return recorded(call, job.lockOf(called), (hold, transaction) -> {
            if (!recorded.add(keyOf(hold))) {
                return failure -> {};
            }
            return called.scheduled().beginUnder(hold, transaction).andThen(failure -> recorded.remove(keyOf(hold)));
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
        CompletableFuture<OwnTransaction> idle = new CompletableFuture<>();
        CompletableFuture<Optional<Throwable>> outcome = new CompletableFuture<>();
        CompletableFuture<Object> ended = new CompletableFuture<>();
        var _ = outcome.thenAcceptBothAsync(
                idle, (failure, transaction) -> end(run, failure.orElse(null), transaction, ended), Stages.forCaller());
        recorded.add(keyOf(run.hold()));
        run.detach();
        runUnder(run.hold(), call, idle::complete)
                .contextWrite(subscriber)
                .subscribe(
                        ignored -> {},
                        failure -> outcome.complete(Optional.of(failure)),
                        () -> outcome.complete(Optional.empty()));
        return ended;
    }

    private void end(
            ScheduledRun run,
            @Nullable Throwable failure,
            OwnTransaction transaction,
            CompletableFuture<Object> ended) {
        recorded.remove(keyOf(run.hold()));
        try {
            run.end(failure, transaction);
        } catch (RuntimeException lost) {
            ended.completeExceptionally(lost);
            return;
        }
        if (failure == null) {
            ended.complete(true);
        } else {
            ended.completeExceptionally(failure);
        }
    }

    private static Map.Entry<LockName, FencingToken> keyOf(Hold hold) {
        return Map.entry(hold.name(), hold.token());
    }
}

package io.locker.spring.reactive;

import io.locker.spring.hold.InterruptScope;
import io.locker.spring.method.LockedMethod;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import kotlin.Unit;
import kotlin.coroutines.AbstractCoroutineContextElement;
import kotlin.coroutines.Continuation;
import kotlin.coroutines.CoroutineContext;
import kotlinx.coroutines.Job;
import kotlinx.coroutines.ThreadContextElement;
import kotlinx.coroutines.flow.Flow;
import kotlinx.coroutines.flow.FlowKt;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.ProxyMethodInvocation;
import reactor.core.Disposable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Counts the coroutines of a call as users of its scope. A cancelled coroutine runs on to its next suspension and
 * through its {@code finally} blocks, but its publisher reports nothing of that. Needs Kotlin.
 */
final class Coroutines extends AbstractCoroutineContextElement
        implements ThreadContextElement<Optional<InterruptScope>> {
    private static final CoroutineContext.Key<Coroutines> KEY = new CoroutineContext.Key<>() {};

    private final HoldScope scope;
    private final boolean interruptsOnLoss;
    private final Set<Job> counted = ConcurrentHashMap.newKeySet();
    private final Set<InterruptScope> threads = ConcurrentHashMap.newKeySet();

    private Coroutines(HoldScope scope, boolean interruptsOnLoss) {
        super(KEY);
        this.scope = scope;
        this.interruptsOnLoss = interruptsOnLoss;
    }

    private static Coroutines of(LockedMethod method, HoldScope scope) {
        Coroutines coroutines = new Coroutines(scope, method.annotation().interruptOnLoss());
        if (coroutines.interruptsOnLoss) {
            Disposable watch = Mono.firstWithSignal(
                            scope.holds().map(ScopedHold::lost).toList())
                    .doOnTerminate(() -> coroutines.threads.forEach(InterruptScope::interrupt))
                    .subscribe();
            CompletableFuture<?> unused = scope.idle().thenRun(watch::dispose);
        }
        return coroutines;
    }

    /** Returns a copy of a suspending function's call that counts all coroutines that inherit its context. */
    static ProxyMethodInvocation counted(LockedMethod method, ProxyMethodInvocation call, HoldScope scope) {
        Object[] arguments = call.getArguments().clone();
        @SuppressWarnings("unchecked") // it gets only what the function returns
        Continuation<Object> caller = (Continuation<Object>) arguments[arguments.length - 1];
        arguments[arguments.length - 1] = new Caller(caller, caller.getContext().plus(of(method, scope)));
        return (ProxyMethodInvocation) call.invocableClone(arguments);
    }

    /** Returns a flow that counts the coroutines that run it. */
    static @Nullable Object counted(LockedMethod method, @Nullable Object flow, HoldScope scope) {
        return flow instanceof Flow<?> work ? FlowKt.flowOn(work, of(method, scope)) : flow;
    }

    /** Counts the coroutine that collects a flow for a {@code Flux}. That coroutine is also the subscription. */
    static Flux<Object> counted(Flux<Object> flow) {
        return Flux.deferContextual(context -> flow.doOnSubscribe(subscription -> {
            HoldScope scope = HoldScope.in(context);
            if (scope != null && subscription instanceof Job job) {
                new Coroutines(scope, false).count(job);
            }
        }));
    }

    /** Called whenever a coroutine with this element starts or resumes, before it looks for a cancellation. */
    @Override
    public Optional<InterruptScope> updateThreadContext(CoroutineContext context) {
        Job job = context.get(Job.Key);
        // Other jobs, such as NonCancellable, may never complete.
        if (job instanceof Continuation<?>) {
            count(job);
        }
        Optional<InterruptScope> thread = interruptsOnLoss ? Optional.of(new InterruptScope()) : Optional.empty();
        thread.ifPresent(threads::add);
        return thread;
    }

    @Override
    public void restoreThreadContext(CoroutineContext context, Optional<InterruptScope> thread) {
        thread.ifPresent(left -> {
            threads.remove(left);
            left.close();
        });
    }

    private void count(Job job) {
        if (counted.add(job)) {
            CompletableFuture<Boolean> ended = new CompletableFuture<>();
            scope.withEnclosing().forEach(used -> used.joinUntil(ended));
            job.invokeOnCompletion(failure -> {
                counted.remove(job);
                ended.complete(true);
                return Unit.INSTANCE;
            });
        }
    }

    /** Spring runs a suspending function in the context of this argument. */
    private record Caller(Continuation<Object> caller, CoroutineContext context) implements Continuation<Object> {
        @Override
        public CoroutineContext getContext() {
            return context;
        }

        @Override
        public void resumeWith(Object result) {
            caller.resumeWith(result);
        }
    }
}

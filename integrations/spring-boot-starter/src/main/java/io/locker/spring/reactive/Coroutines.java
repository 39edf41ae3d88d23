package io.locker.spring.reactive;

import io.locker.spring.method.LockedMethod;
import io.locker.spring.reflect.PrivateField;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import kotlin.Unit;
import kotlin.coroutines.AbstractCoroutineContextElement;
import kotlin.coroutines.Continuation;
import kotlin.coroutines.ContinuationInterceptor;
import kotlin.coroutines.CoroutineContext;
import kotlinx.coroutines.Dispatchers;
import kotlinx.coroutines.Job;
import kotlinx.coroutines.ThreadContextElement;
import kotlinx.coroutines.flow.Flow;
import kotlinx.coroutines.flow.FlowKt;
import kotlinx.coroutines.reactor.MonoKt;
import org.jspecify.annotations.Nullable;
import reactor.core.Scannable;
import reactor.core.publisher.Flux;
import reactor.util.context.ContextView;

/**
 * Counts the coroutines of a call as users of its scope. A cancelled coroutine runs on to its next suspension and
 * through its {@code finally} blocks, but its publisher reports nothing of that. Needs Kotlin.
 */
final class Coroutines extends AbstractCoroutineContextElement implements ThreadContextElement<Coroutines.Resumed> {
    private static final CoroutineContext.Key<Coroutines> KEY = new CoroutineContext.Key<>() {};

    private final HoldScope scope;
    private final Set<Job> counted = ConcurrentHashMap.newKeySet();

    /** What the thread had before a coroutine resumed on it. */
    record Resumed(@Nullable HoldScope earlier) {}

    private Coroutines(HoldScope scope) {
        super(KEY);
        this.scope = scope;
    }

    /** Changes the arguments of a suspending function, so that all coroutines that inherit its context are counted. */
    static void countIn(@Nullable Object[] arguments, HoldScope scope) {
        Continuation<Object> caller = callerIn(arguments);
        arguments[arguments.length - 1] = new Caller(caller, caller.getContext().plus(new Coroutines(scope)));
    }

    @SuppressWarnings("unchecked") // it gets only what the function returns
    private static Continuation<Object> callerIn(@Nullable Object[] arguments) {
        return (Continuation<Object>) Objects.requireNonNull(arguments[arguments.length - 1]);
    }

    /** Returns the context in which a suspending function with these arguments runs. */
    static CoroutineContext contextIn(@Nullable Object[] arguments) {
        return callerIn(arguments).getContext().minusKey(Job.Key);
    }

    /** Returns the thread whose {@code runBlocking} awaits the caller of a suspending function, or the collector. */
    static Optional<Thread> blockedThread(LockedMethod method, @Nullable Object[] arguments, ContextView subscriber) {
        CoroutineContext context =
                method.isSuspending() ? callerIn(arguments).getContext() : Flows.collectorIn(subscriber);
        return Stream.iterate(context.get(Job.Key), Objects::nonNull, Job::getParent)
                .filter(job -> job.getClass().getName().equals("kotlinx.coroutines.BlockingCoroutine"))
                .findFirst()
                .map(root -> (Thread) new PrivateField(root.getClass(), "blockedThread").get(root));
    }

    /** Returns whether the caller of a suspending function or the collector of a flow has threads of its own. */
    static boolean isDispatched(LockedMethod method, @Nullable Object[] arguments, ContextView subscriber) {
        CoroutineContext context = callersContext(method, arguments, subscriber);
        return !Dispatchers.getUnconfined().equals(context.get(ContinuationInterceptor.Key));
    }

    private static CoroutineContext callersContext(
            LockedMethod method, @Nullable Object[] arguments, ContextView subscriber) {
        return method.isSuspending()
                ? contextIn(arguments)
                : Flows.collectorIn(subscriber).minusKey(Job.Key);
    }

    /** Subscribes on the caller's dispatcher, so that inner advice finds the caller's thread-local values. */
    static Flux<Object> inCallersContext(LockedMethod method, @Nullable Object[] arguments, Flux<Object> work) {
        return Flux.deferContextual(subscriber -> MonoKt.mono(
                        callersContext(method, arguments, subscriber), (scope, continuation) -> Unit.INSTANCE)
                .thenMany(work));
    }

    /** Returns a flow that counts the coroutines that run it. */
    static @Nullable Object counted(@Nullable Object flow, HoldScope scope) {
        return flow instanceof Flow<?> work ? FlowKt.flowOn(work, new Coroutines(scope)) : flow;
    }

    /** Counts the coroutine that collects a flow for a {@code Flux}. It is the subscription, or its parent. */
    static Flux<Object> counted(Flux<Object> flow) {
        return Flux.deferContextual(context -> flow.doOnSubscribe(subscription -> {
            HoldScope scope = HoldScope.in(context);
            Object collector = subscription instanceof Scannable wrapper
                    ? wrapper.scanUnsafe(Scannable.Attr.PARENT)
                    : subscription;
            if (scope != null && collector instanceof Job job) {
                new Coroutines(scope).count(job);
            }
        }));
    }

    /** Called whenever a coroutine with this element starts or resumes, before it looks for a cancellation. */
    @Override
    public Resumed updateThreadContext(CoroutineContext context) {
        Job job = context.get(Job.Key);
        // Other jobs, such as NonCancellable, may never complete.
        if (job instanceof Continuation<?>) {
            count(job);
        }
        Resumed resumed = new Resumed(RunningTasks.OF_COROUTINE.get());
        RunningTasks.OF_COROUTINE.set(scope);
        return resumed;
    }

    @Override
    public void restoreThreadContext(CoroutineContext context, Resumed resumed) {
        RunningTasks.OF_COROUTINE.set(resumed.earlier());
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

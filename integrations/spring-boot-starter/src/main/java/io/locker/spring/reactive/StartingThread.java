package io.locker.spring.reactive;

import io.locker.spring.method.CallOrigin;
import io.locker.spring.method.LockedMethod;
import io.locker.spring.transaction.CallersTransaction;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import reactor.core.CorePublisher;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;
import reactor.util.context.ContextView;

/**
 * Chooses the thread on which a method starts. The thread of a servlet request, a listener or a transaction has a user,
 * a tenant and connections that no other has, and it may block. So a call stays on it while its locks are free, unless
 * the subscriber does not await the call. Any other thread may be an event loop that Reactor does not know as one.
 *
 * @param thread the subscriber's thread, or null if the call must leave it
 * @param waits whether the call stays there even for a busy lock, as a suspending handler of Spring MVC does
 */
record StartingThread(@Nullable Thread thread, boolean waits, CompletableFuture<Boolean> cancelled, Executor stages) {
    /** How long a timed {@code block} waits here for the backend. Reactor starts its own limit only afterwards. */
    private static final long PATIENCE_MILLIS = 750;

    /** The threads that have given up on a response which is still missing. They wait for no further one. */
    private static final Set<Thread> STALLED = ConcurrentHashMap.newKeySet();

    static StartingThread of(ReactiveCall.Assembly call, ContextView context, boolean isDetached) {
        LockedMethod method = call.method();
        boolean isRequest = CallOrigin.isInServletRequest();
        boolean stays = (method.origin().isListener() || (!isDetached && (isRequest || CallersTransaction.isActive())))
                && !Schedulers.isInNonBlockingThread()
                && !(method.hasCoroutines()
                        && Coroutines.isDispatched(method, call.call().getArguments(), context));
        boolean waits =
                isRequest && method.origin().isHandler() && method.isSuspending() && HoldScope.in(context) == null;
        return new StartingThread(
                stays ? Thread.currentThread() : null, waits, new CompletableFuture<>(), call.stages());
    }

    boolean isCurrent() {
        return Thread.currentThread().equals(thread);
    }

    /**
     * Delivers the outcome of a future on this thread if possible, and otherwise on one of Locker's.
     *
     * @param busy completes when the future has to wait for another holder
     */
    <T> Mono<T> await(CompletableFuture<T> future, CompletableFuture<?> busy) {
        if (isCurrent()) {
            try {
                waitFor(CompletableFuture.anyOf(future, cancelled, waits ? future : busy));
                if (future.isDone()) {
                    return Mono.just(future.get());
                }
            } catch (ExecutionException failed) {
                return Mono.fromFuture(future);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
        return ReactiveThreads.await(future, stages);
    }

    private static void waitFor(CompletableFuture<?> response) throws ExecutionException, InterruptedException {
        Thread waiter = Thread.currentThread();
        try {
            response.get(STALLED.contains(waiter) ? 0 : PATIENCE_MILLIS, TimeUnit.MILLISECONDS);
        } catch (TimeoutException slow) {
            // On another thread, the method's writes would be outside the transaction, and survive its rollback.
            if (CallersTransaction.isActive() || !isInTimedBlock()) {
                response.get();
            } else if (STALLED.add(waiter)) {
                CompletableFuture<?> unused = response.whenComplete((result, failure) -> STALLED.remove(waiter));
            }
        }
    }

    /** The subscriber of {@code block(Duration)} is that of {@code block()}, so only the stack tells them apart. */
    private static boolean isInTimedBlock() {
        return StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE)
                .walk(frames -> frames.anyMatch(frame -> CorePublisher.class.isAssignableFrom(frame.getDeclaringClass())
                        && frame.getMethodName().startsWith("block")
                        && frame.getMethodType().parameterList().contains(Duration.class)));
    }
}

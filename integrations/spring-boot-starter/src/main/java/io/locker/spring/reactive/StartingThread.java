package io.locker.spring.reactive;

import io.locker.spring.method.CallOrigin;
import io.locker.spring.method.LockedMethod;
import io.locker.spring.transaction.CallersTransaction;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;
import reactor.util.context.ContextView;

/**
 * Chooses the thread on which a method starts. The thread of a servlet request, a listener or a transaction has a user,
 * a tenant and connections that no other has, and it may block. So a call stays on it while its locks are free. Any
 * other thread may be an event loop that Reactor does not know as one.
 *
 * @param thread the subscriber's thread, or null if the call must leave it
 * @param waits whether the call stays there even for a busy lock, as a suspending handler of Spring MVC does
 */
record StartingThread(@Nullable Thread thread, boolean waits, Executor stages) {

    static StartingThread of(LockedMethod method, @Nullable Object[] arguments, ContextView context, Executor stages) {
        boolean isRequest = CallOrigin.isInServletRequest();
        boolean stays = (isRequest || method.isListener() || CallersTransaction.isActive())
                && !Schedulers.isInNonBlockingThread()
                && !(method.hasCoroutines() && Coroutines.isDispatched(method, arguments, context));
        boolean waits = isRequest && method.isHandler() && method.isSuspending() && HoldScope.in(context) == null;
        return new StartingThread(stays ? Thread.currentThread() : null, waits, stages);
    }

    boolean isCurrent() {
        return Thread.currentThread().equals(thread);
    }

    /**
     * Delivers the outcome of a future on this thread if possible, and otherwise on one of Locker's.
     *
     * @param isPrompt whether the future waits for no other holder
     */
    <T> Mono<T> await(CompletableFuture<T> future, boolean isPrompt) {
        if (isCurrent() && (isPrompt || waits || future.isDone())) {
            try {
                return Mono.just(future.get());
            } catch (ExecutionException failed) {
                return Mono.fromFuture(future);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
        return ReactiveThreads.await(future, stages);
    }
}

package io.locker.spring.reactive;

import io.locker.internal.concurrent.DaemonThreads;
import io.locker.spring.call.Stages;
import io.locker.spring.method.LockedMethod;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedTransferQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/** Keeps Locker's own work off the application's event loops, and the application's work off Locker's threads. */
final class ReactiveThreads {
    /** One thread, so that claims keep their order. Adding to its queue takes no lock. */
    private static final Executor REQUESTS = new ThreadPoolExecutor(
            0, 1, 30, TimeUnit.SECONDS, new LinkedTransferQueue<>(), DaemonThreads.factory("locker-reactive"));

    private ReactiveThreads() {}

    /** Starts an action that does no I/O, but may have to wait for a mutex of the client. */
    static <T> CompletableFuture<T> offEventLoop(Supplier<CompletableFuture<T>> action) {
        return CompletableFuture.completedFuture(true)
                .thenComposeAsync(now -> action.get(), Schedulers.isInNonBlockingThread() ? REQUESTS : Runnable::run);
    }

    /** Returns {@link Stages#forCaller()} for event loops too, which must not wait for the pool to add a thread. */
    static Executor stages() {
        Executor stages = Stages.forCaller();
        return task -> {
            if (Schedulers.isInNonBlockingThread()) {
                REQUESTS.execute(() -> stages.execute(task));
            } else {
                stages.execute(task);
            }
        };
    }

    static void warn(LockedMethod method, String text) {
        method.warnings().warn(text, "", ReactiveThreads::log);
    }

    /** Runs an action that may log. */
    static void log(Runnable action) {
        if (Schedulers.isInNonBlockingThread()) {
            stages().execute(action);
        } else {
            action.run();
        }
    }

    /** Delivers the outcome of a future on a thread that may block. Cancelling does not cancel the future. */
    static <T> Mono<T> await(CompletableFuture<T> future, Executor stages) {
        // A future of its own, so that Reactor does not report a failure after a cancellation as dropped.
        return Mono.defer(() -> Mono.fromFuture(future.copy())).publishOn(Schedulers.fromExecutor(stages));
    }
}

package io.locker.spring.reactive;

import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import reactor.core.publisher.Flux;
import reactor.core.scheduler.Schedulers;

/**
 * Counts the threads that run the code of one subscription. Cancelling a subscription does not stop blocking code, so
 * the lock must outlast these threads. A hook in Reactor's schedulers follows the work across {@code subscribeOn}.
 */
final class RunningTasks {
    private static final Map<Thread, List<RunningTasks>> BY_THREAD = new ConcurrentHashMap<>();

    static {
        Schedulers.onScheduleHook(RunningTasks.class.getName(), task -> countFor(ofThisThread(), task));
    }

    private final CompletableFuture<Boolean> idle = new CompletableFuture<>();
    private final AtomicInteger running = new AtomicInteger();
    private volatile boolean finishing;

    private static List<RunningTasks> ofThisThread() {
        return BY_THREAD.getOrDefault(Thread.currentThread(), List.of());
    }

    private static Runnable countFor(List<RunningTasks> owners, Runnable task) {
        Runnable counted = task;
        for (RunningTasks owner : owners) {
            Runnable inner = counted;
            counted = owner.idle.isDone() ? inner : () -> owner.run(inner);
        }
        return counted;
    }

    /** Counts the thread that subscribes to the work, and the tasks that it schedules, also for enclosing calls. */
    Flux<Object> track(Flux<Object> work) {
        Flux<Object> unlessCancelled = Flux.defer(() -> finishing ? Flux.never() : work);
        return Flux.deferContextual(context -> {
            List<RunningTasks> enclosing =
                    context.<List<RunningTasks>>getOrEmpty(RunningTasks.class).orElse(List.of());
            List<RunningTasks> owners =
                    Stream.concat(enclosing.stream(), Stream.of(this)).toList();
            Flux<Object> owned = unlessCancelled.contextWrite(inner -> inner.put(RunningTasks.class, owners));
            return Flux.from(subscriber ->
                    countFor(owners, () -> owned.subscribe(subscriber)).run());
        });
    }

    private void run(Runnable task) {
        List<RunningTasks> outer = ofThisThread();
        BY_THREAD.put(
                Thread.currentThread(),
                Stream.concat(outer.stream(), Stream.of(this)).distinct().toList());
        running.incrementAndGet();
        try {
            task.run();
        } finally {
            BY_THREAD.compute(Thread.currentThread(), (thread, own) -> outer.isEmpty() ? null : outer);
            if (running.decrementAndGet() == 0 && finishing) {
                idle.complete(true);
            }
        }
    }

    /** Returns whether a thread other than the calling one runs the subscription's code. */
    boolean runElsewhere() {
        return running.get() > (ofThisThread().contains(this) ? 1 : 0);
    }

    /** Returns a future that completes once no task runs. */
    CompletableFuture<Boolean> finish() {
        finishing = true;
        if (running.get() == 0) {
            idle.complete(true);
        }
        return idle;
    }
}

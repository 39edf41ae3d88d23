package io.locker.spring.reactive;

import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.scheduler.Schedulers;

/**
 * Counts the threads that run the code of a subscription as users of its scope, because a cancellation does not stop
 * blocking code. A hook in Reactor's schedulers follows the work across {@code subscribeOn}.
 */
final class RunningTasks {
    private static final ThreadLocal<@Nullable List<Use>> USES = new ThreadLocal<>();

    static {
        Schedulers.onScheduleHook(RunningTasks.class.getName(), task -> {
            List<Use> uses = USES.get();
            return uses == null
                    ? task
                    : countedFor(
                            uses.stream()
                                    .filter(use -> !use.ended)
                                    .map(use -> use.scope)
                                    .distinct()
                                    .toList(),
                            task);
        });
    }

    private RunningTasks() {}

    /** One task's use of a scope. Confined to the task's thread. */
    private static final class Use {
        private final HoldScope scope;
        private boolean ended;

        Use(HoldScope scope) {
            this.scope = scope;
        }

        void end() {
            if (!ended) {
                ended = true;
                scope.leaveAtOnce();
            }
        }
    }

    /** Counts the thread that subscribes to the work, and the tasks that it schedules, also for enclosing calls. */
    static Flux<Object> track(HoldScope scope, Flux<Object> work) {
        Flux<Object> unlessEnded = Flux.defer(() -> scope.hasEnded() ? Flux.never() : work);
        return Flux.from(
                subscriber -> countedFor(scope.withEnclosing().toList(), () -> unlessEnded.subscribe(subscriber))
                        .run());
    }

    private static Runnable countedFor(List<HoldScope> scopes, Runnable task) {
        return () -> {
            List<Use> outer = USES.get();
            List<Use> own =
                    scopes.stream().filter(HoldScope::join).map(Use::new).toList();
            USES.set(
                    outer == null
                            ? own
                            : Stream.concat(outer.stream(), own.stream()).toList());
            try {
                task.run();
            } finally {
                USES.set(outer);
                own.forEach(Use::end);
            }
        };
    }

    /** Stops counting the calling thread, which has delivered the end of the work, and now runs the subscriber. */
    static void leaveOnThisThread(HoldScope scope) {
        List<Use> uses = USES.get();
        if (uses != null) {
            uses.stream().filter(use -> use.scope.equals(scope)).forEach(Use::end);
        }
    }
}

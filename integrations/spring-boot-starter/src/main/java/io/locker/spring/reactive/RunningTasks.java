package io.locker.spring.reactive;

import io.locker.api.Hold;
import io.locker.api.LockName;
import io.locker.spring.hold.Body;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;

/**
 * Counts the threads that run the code of a subscription as users of its scope, because a cancellation does not stop
 * blocking code. A hook in Reactor's schedulers follows the work across {@code subscribeOn}.
 */
public final class RunningTasks {
    private static final ThreadLocal<@Nullable List<Use>> USES = new ThreadLocal<>();

    /** The scope of the coroutine that the thread is running. {@link Coroutines} counts that coroutine as a whole. */
    static final ThreadLocal<@Nullable HoldScope> OF_COROUTINE = new ThreadLocal<>();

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

    /** Counts the calling thread until it is closed. */
    private static final class Task implements AutoCloseable {
        private final @Nullable List<Use> outer = USES.get();
        private final List<Use> own;

        Task(List<HoldScope> scopes) {
            own = scopes.stream().filter(HoldScope::join).map(Use::new).toList();
            USES.set(
                    outer == null
                            ? own
                            : Stream.concat(own.stream(), outer.stream()).toList());
        }

        @Override
        public void close() {
            USES.set(outer);
            own.forEach(Use::end);
        }
    }

    private static Stream<HoldScope> scopesOfThisThread() {
        return Stream.ofNullable(USES.get())
                .flatMap(List::stream)
                .filter(use -> !use.ended)
                .map(use -> use.scope)
                .distinct();
    }

    /** Returns the hold of a reactive call whose code the calling thread is running. */
    public static Optional<Hold> holdOfThisThread(LockName name) {
        return Stream.concat(
                        Stream.ofNullable(OF_COROUTINE.get()).flatMap(HoldScope::withEnclosing), scopesOfThisThread())
                .flatMap(HoldScope::holds)
                .map(ScopedHold::hold)
                .filter(hold -> hold.name().equals(name))
                .findFirst();
    }

    /** Counts a task that is being scheduled for the scopes of the calling thread. */
    static Runnable onSchedule(Runnable task) {
        return USES.get() == null ? task : countedFor(scopesOfThisThread().toList(), task);
    }

    /** Counts the calling thread while it runs a body. Throws if the scope has ended. */
    @SuppressWarnings("try") // the task only has to be closed
    static @Nullable Object run(HoldScope scope, Body body) throws Throwable {
        try (Task counted = new Task(scope.withEnclosing().toList())) {
            if (scope.hasEnded()) {
                throw HoldScope.tooLate();
            }
            return body.run();
        }
    }

    /** Counts the thread that subscribes to the work, and the tasks that it schedules, also for enclosing calls. */
    static Flux<Object> track(HoldScope scope, Flux<Object> work) {
        Flux<Object> unlessEnded = Flux.defer(() -> scope.hasEnded() ? Flux.never() : work);
        return Flux.from(
                subscriber -> countedFor(scope.withEnclosing().toList(), () -> unlessEnded.subscribe(subscriber))
                        .run());
    }

    @SuppressWarnings("try") // the task only has to be closed
    private static Runnable countedFor(List<HoldScope> scopes, Runnable task) {
        return () -> {
            try (Task counted = new Task(scopes)) {
                task.run();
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

package io.locker.quarkus;

import io.locker.internal.holding.RunningCalls;
import jakarta.annotation.PreDestroy;
import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.BeforeDestroyed;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.event.Shutdown;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Places the steps of {@link RunningCalls} in the container's shutdown. Quarkus closes its persistence units before it
 * calls any destroy method, so only jobs and requests are awaited, unless the application has set the limit.
 */
@Singleton
final class GracefulShutdown {

    private final Settings settings;
    private final RunningCalls calls;
    private final LockerFactory factory;
    private final AtomicBoolean closed = new AtomicBoolean();

    @Inject
    GracefulShutdown(Settings settings, CurrentHolds holds, LockerFactory factory) {
        this.settings = settings;
        this.factory = factory;
        calls = holds.runningCalls();
    }

    /** Runs before the application's shutdown observers, during which the scheduler still delivers ticks. */
    void stop(@Observes @Priority(Integer.MIN_VALUE) Shutdown event) {
        calls.stop(settings.shutdownTimeout().orElse(RunningCalls.DEFAULT_TIMEOUT));
    }

    /** Runs after those observers, which may tell the calls to end, and before extensions close what the calls use. */
    void await(@Observes @Priority(Integer.MIN_VALUE) @BeforeDestroyed(ApplicationScoped.class) Object event) {
        stop(new Shutdown()); // an application that fails to start sends no such event
        if (settings.shutdownTimeout().isPresent()) {
            calls.awaitAll();
        } else {
            calls.awaitJobsAndRequests();
        }
    }

    /** Closes the client while the data source is open, unless a destroy method may still have to stop a call. */
    void closeIfIdle(@Observes @Priority(Integer.MAX_VALUE) @BeforeDestroyed(ApplicationScoped.class) Object event) {
        if (calls.isIdle()) {
            close();
        }
    }

    /** Quarkus destroys singletons after all other beans. A client of the application's own stays open. */
    @PreDestroy
    void close() {
        factory.opened().filter(locker -> !closed.getAndSet(true)).ifPresent(locker -> {
            if (calls.finish()) {
                locker.close();
            } else {
                locker.abandon();
            }
        });
    }
}

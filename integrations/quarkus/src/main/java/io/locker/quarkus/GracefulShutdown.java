package io.locker.quarkus;

import io.locker.internal.holding.RunningCalls;
import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.BeforeDestroyed;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.event.Shutdown;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;

/** Places the steps of {@link RunningCalls} in the container's shutdown. */
@Singleton
final class GracefulShutdown {

    private final Settings settings;
    private final RunningCalls calls;
    private final LockerFactory factory;

    @Inject
    GracefulShutdown(Settings settings, CurrentHolds holds, LockerFactory factory) {
        this.settings = settings;
        this.factory = factory;
        calls = holds.runningCalls();
    }

    /** Runs before the application's shutdown observers, during which the scheduler still delivers ticks. */
    void stop(@Observes @Priority(Integer.MIN_VALUE) Shutdown event) {
        calls.stop(settings.shutdownTimeout());
    }

    /** Runs after those observers, which may tell the calls to end, and before extensions close what the calls use. */
    void await(@Observes @Priority(Integer.MIN_VALUE) @BeforeDestroyed(ApplicationScoped.class) Object event) {
        calls.stop(settings.shutdownTimeout()); // an application that fails to start sends no Shutdown event
        calls.await();
    }

    /** Runs just before {@link LockerFactory#close}. A client of the application's own stays open. */
    void finish(@Observes @Priority(Integer.MAX_VALUE - 1) @BeforeDestroyed(ApplicationScoped.class) Object event) {
        factory.opened().ifPresent(locker -> {
            if (!calls.finish()) {
                locker.abandon();
            }
        });
    }
}

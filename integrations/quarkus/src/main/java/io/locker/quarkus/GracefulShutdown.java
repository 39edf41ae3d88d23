package io.locker.quarkus;

import io.locker.internal.holding.RunningCalls;
import jakarta.annotation.PreDestroy;
import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.BeforeDestroyed;
import jakarta.enterprise.context.Destroyed;
import jakarta.enterprise.context.spi.AlterableContext;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.event.Shutdown;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.spi.BeanContainer;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.util.Objects;
import java.util.stream.Stream;

/** Places the steps of {@link RunningCalls} in the container's shutdown. */
@Singleton
final class GracefulShutdown {

    private final Settings settings;
    private final RunningCalls calls;
    private final LockerFactory factory;
    private final BeanContainer container;

    @Inject
    GracefulShutdown(Settings settings, CurrentHolds holds, LockerFactory factory, BeanContainer container) {
        this.container = container;
        this.settings = settings;
        this.factory = factory;
        calls = holds.runningCalls();
    }

    /** Runs before the application's shutdown observers, during which the scheduler still delivers ticks. */
    void stop(@Observes @Priority(Integer.MIN_VALUE) Shutdown event) {
        calls.stop(settings.shutdownTimeout().orElse(RunningCalls.DEFAULT_TIMEOUT));
    }

    /** Runs after those observers, which may tell the calls to end, and before extensions close what the calls use. */
    void await(@Observes @Priority(Integer.MAX_VALUE) Shutdown event) {
        stop(event);
        calls.awaitCalls();
    }

    /** A failed start sends no {@link Shutdown}, and an observer that throws keeps it from the later ones. */
    void awaitAgain(@Observes @Priority(Integer.MIN_VALUE) @BeforeDestroyed(ApplicationScoped.class) Object event) {
        await(new Shutdown());
    }

    /** Closes the client while the data source is open, unless a destroy method may still have to stop a call. */
    void closeIfIdle(@Observes @Priority(Integer.MAX_VALUE) @BeforeDestroyed(ApplicationScoped.class) Object event) {
        if (calls.isIdle()) {
            closeClient();
        }
    }

    /** Quarkus destroys the singletons next, in no order, and one that stops a call must come before this one. */
    void destroyOthersFirst(@Observes @Priority(Integer.MAX_VALUE) @Destroyed(ApplicationScoped.class) Object event) {
        if (!calls.isIdle() && container.getContext(Singleton.class) instanceof AlterableContext singletons) {
            container.getBeans(Object.class, Any.Literal.INSTANCE).stream()
                    .filter(bean -> bean.getScope() == Singleton.class && bean.getBeanClass() != getClass())
                    .filter(bean -> singletons.get(bean) != null
                            && bean.getTypes().contains(bean.getBeanClass())
                            && hasDestroyMethod(bean.getBeanClass()))
                    .forEach(singletons::destroy);
        }
    }

    private static boolean hasDestroyMethod(Class<?> bean) {
        try {
            return Stream.<Class<?>>iterate(bean, Objects::nonNull, Class::getSuperclass)
                    .flatMap(type -> Stream.of(type.getDeclaredMethods()))
                    .anyMatch(method -> method.isAnnotationPresent(PreDestroy.class));
        } catch (LinkageError needsAnAbsentLibrary) {
            return false;
        }
    }

    @PreDestroy
    void close() {
        calls.awaitStoppedCalls();
        closeClient();
    }

    /** A client of the application's own stays open. */
    private void closeClient() {
        factory.opened().ifPresent(locker -> calls.closeAfterLastCall(locker::close));
    }
}

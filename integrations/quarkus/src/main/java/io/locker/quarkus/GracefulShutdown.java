package io.locker.quarkus;

import io.locker.internal.holding.RunningCalls;
import jakarta.annotation.PreDestroy;
import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.BeforeDestroyed;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.event.Shutdown;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.spi.BeanContainer;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;

/**
 * Places the steps of {@link RunningCalls} in the container's shutdown. Quarkus closes its persistence units before it
 * calls any destroy method. So a call is awaited first, unless it may be a loop that a destroy method has to stop: its
 * method has never ended, and the application has set no limit.
 */
@Singleton
final class GracefulShutdown {

    private final Settings settings;
    private final RunningCalls calls;
    private final LockerFactory factory;
    private final BeanContainer container;
    private final AtomicBoolean closed = new AtomicBoolean();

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
        if (settings.shutdownTimeout().isPresent()) {
            calls.awaitAll();
        } else {
            Map<Class<?>, Boolean> stoppable = new HashMap<>();
            calls.await(type -> !stoppable.computeIfAbsent(type, this::isStoppable));
        }
    }

    /** A failed start sends no {@link Shutdown}, and an observer that throws keeps it from the later ones. */
    void awaitAgain(@Observes @Priority(Integer.MIN_VALUE) @BeforeDestroyed(ApplicationScoped.class) Object event) {
        await(new Shutdown());
    }

    private boolean isStoppable(Class<?> type) {
        return container.getBeans(Object.class, Any.Literal.INSTANCE).stream()
                .anyMatch(bean -> canStop(bean.getBeanClass(), type));
    }

    /** Returns whether a bean has a destroy method, and is the other bean or has it in a field. */
    private static boolean canStop(Class<?> bean, Class<?> other) {
        List<Class<?>> classes = Stream.<Class<?>>iterate(bean, Objects::nonNull, Class::getSuperclass)
                .toList();
        try {
            return (other.isAssignableFrom(bean)
                            || classes.stream()
                                    .flatMap(each -> Stream.of(each.getDeclaredFields()))
                                    .anyMatch(field -> refersTo(field.getGenericType(), other)))
                    && classes.stream()
                            .flatMap(each -> Stream.of(each.getDeclaredMethods()))
                            .anyMatch(method -> method.isAnnotationPresent(PreDestroy.class));
        } catch (LinkageError | TypeNotPresentException needsAnAbsentLibrary) {
            return false;
        }
    }

    /** Also looks into a type such as {@code Instance<T>}. A type of the JDK, such as {@code Object}, tells nothing. */
    private static boolean refersTo(Type field, Class<?> bean) {
        return field instanceof ParameterizedType generic
                ? refersTo(generic.getRawType(), bean)
                        || Stream.of(generic.getActualTypeArguments()).anyMatch(each -> refersTo(each, bean))
                : field instanceof Class<?> type
                        && !type.getName().startsWith("java.")
                        && (type.isAssignableFrom(bean) || bean.isAssignableFrom(type));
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

package io.locker.quarkus;

import io.locker.internal.concurrent.DaemonThreads;
import io.locker.internal.holding.RunningCalls;
import io.locker.spi.TimeSource;
import jakarta.enterprise.context.Dependent;
import jakarta.enterprise.context.control.RequestContextController;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.Instance;
import jakarta.enterprise.inject.spi.CDI;
import java.lang.System.Logger.Level;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.time.Duration;
import java.util.Comparator;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Calls a scheduled method as Quarkus does, in a request context of its own. The scheduler has no API for a single
 * call, so each gets a new thread.
 */
final class BeanCaller implements ScheduledJobs.Caller {
    private final ClassLoader loader = Thread.currentThread().getContextClassLoader();
    private final RunningCalls calls;
    private final Instance<RequestContextController> requests;

    /** The controllers must be injected, because Quarkus removes a bean that is only looked up. */
    BeanCaller(RunningCalls calls, Instance<RequestContextController> requests) {
        this.requests = requests;
        this.calls = calls;
    }

    @Override
    public void callAfter(Duration delay, Method method, Object execution) {
        TimeSource time = TimeSource.system();
        time.at(time.nanos() + delay.toNanos(), () -> DaemonThreads.start("locker-job", () -> call(method, execution)));
    }

    private void call(Method method, Object execution) {
        Thread.currentThread().setContextClassLoader(loader);
        try (RunningCalls.Call call = calls.beginTick(method.getName()).orElse(null)) {
            if (call != null) {
                withBeanOf(method, bean -> invoke(method, bean, execution))
                        .ifPresent(failure -> System.getLogger("io.locker.jobs")
                                .log(Level.ERROR, "The call of a job has failed. method=" + method, failure));
            }
        }
    }

    private static Optional<Throwable> invoke(Method method, @Nullable Object bean, Object execution) {
        try {
            method.setAccessible(true);
            method.invoke(bean, execution);
            return Optional.empty();
        } catch (ReflectiveOperationException e) {
            return Optional.of(Objects.requireNonNullElse(e.getCause(), e));
        }
    }

    /** Applies a function to the bean of a method, or to null if the method is static. */
    <T> T withBeanOf(Method method, Function<@Nullable Object, T> use) {
        try (Instance.Handle<RequestContextController> request = requests.getHandle()) {
            request.get().activate();
            try {
                return Modifier.isStatic(method.getModifiers())
                        ? use.apply(null)
                        : withBean(method.getDeclaringClass(), use);
            } finally {
                request.get().deactivate();
            }
        }
    }

    private static <T> T withBean(Class<?> type, Function<@Nullable Object, T> use) {
        Instance.Handle<?> bean = CDI.current()
                .select(type, Any.Literal.INSTANCE)
                .handlesStream()
                .max(Comparator.comparing(each -> each.getBean().getBeanClass() == type))
                .orElseThrow(() -> new IllegalStateException("The job's class is not a bean. type=" + type.getName()));
        try {
            return use.apply(bean.get());
        } finally {
            if (bean.getBean().getScope() == Dependent.class) {
                bean.destroy();
            }
        }
    }
}

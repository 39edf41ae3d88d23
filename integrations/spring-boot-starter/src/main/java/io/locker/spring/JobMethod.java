package io.locker.spring;

import io.locker.Locker;
import io.locker.api.AcquireOptions;
import io.locker.api.Hold;
import io.locker.api.LockName;
import io.locker.internal.holding.RunningCalls;
import io.locker.jobs.LockJob;
import io.locker.jobs.RunCondition;
import java.lang.reflect.Array;
import java.lang.reflect.Method;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.config.EmbeddedValueResolver;
import org.springframework.util.ClassUtils;
import org.springframework.util.function.SingletonSupplier;

/** The job of a {@link LockedJob} method. Its {@link LockedMethod} sees to transactions, guards and a lost lock. */
final class JobMethod {
    private final Method method;
    private final LockName name;
    private final Supplier<LockJob> job;
    private final JobTimetable timetable;
    private final Set<String> taskNames = new HashSet<>();

    /** The rest of an intercepted call. */
    interface Body {
        @Nullable
        Object run() throws Throwable;
    }

    /** Throws an {@link IllegalArgumentException} if the method cannot be a job. The options carry the job's name. */
    JobMethod(Method method, Class<?> beanClass, AcquireOptions options, ConfigurableListableBeanFactory beans) {
        LockedMethod.require(!method.isAnnotationPresent(Locked.class), "A job must not also be @Locked.");
        LockedMethod.require(
                ReturnKind.of(method, beanClass) == ReturnKind.VALUE
                        && ReturnKind.locksOnCallersThread(method, beanClass),
                "A job must not be @Async, or return a future or a publisher; wait for the work in the method.");
        LockedMethod.require(
                !options.nameTemplate().contains("#{"), "The name of a job must not contain an expression.");
        this.method = method;
        name = LockName.encode(options.nameTemplate());
        timetable = new JobTimetable(method, new EmbeddedValueResolver(beans));
        job = SingletonSupplier.of(
                () -> LockJob.of(beans.getBean(Locker.class).job(name.value())).withOptions(options))::obtain;
        taskNames.add(ClassUtils.getQualifiedMethodName(method));
        for (Class<?> proxied : ClassUtils.getAllInterfacesForClassAsSet(beanClass)) {
            Optional.ofNullable(ClassUtils.getMethodIfAvailable(proxied, method.getName(), method.getParameterTypes()))
                    .ifPresent(declared -> taskNames.add(ClassUtils.getQualifiedMethodName(declared)));
        }
    }

    Method method() {
        return method;
    }

    LockName name() {
        return name;
    }

    LockJob job() {
        return job.get();
    }

    JobTimetable timetable() {
        return timetable;
    }

    /** Spring names a task after its method, or after the declaration in an interface if the proxy has only that. */
    boolean isCalledBy(String taskName) {
        return taskNames.contains(taskName);
    }

    /** Runs a call of the scheduler if it is due. The body finds the hold among those of its thread. */
    @Nullable
    Object runIf(RunCondition due, CurrentHolds holds, Body body) throws Throwable {
        AtomicReference<@Nullable Object> result = new AtomicReference<>();
        try (RunningCalls.Call tick =
                holds.runningCalls().beginTick(name.value()).orElse(null)) {
            boolean ran =
                    tick != null && job().runIf(due, timetable::schedule, hold -> result.set(holds.lend(hold, body)));
            return ran ? result.get() : skippedResult();
        }
    }

    /** The scheduler ignores the result, but a proxy refuses null in place of a primitive value. */
    private @Nullable Object skippedResult() {
        Class<?> type = method.getReturnType();
        return type.isPrimitive() && type != void.class ? Array.get(Array.newInstance(type, 1), 0) : null;
    }

    /** Runs and records a direct call, which has acquired the lock. */
    @Nullable
    Object runUnder(Hold hold, Body body) throws Throwable {
        AtomicReference<@Nullable Object> result = new AtomicReference<>();
        job().runUnder(hold, timetable::schedule, same -> result.set(body.run()));
        return result.get();
    }
}

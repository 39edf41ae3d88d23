package io.locker.spring.jobs;

import io.locker.Locker;
import io.locker.api.AcquireOptions;
import io.locker.api.Hold;
import io.locker.api.LockName;
import io.locker.internal.framework.LockedRules;
import io.locker.internal.framework.OwnTransaction;
import io.locker.jobs.LockJob;
import io.locker.jobs.scheduling.JobHost;
import io.locker.jobs.scheduling.RunOffer;
import io.locker.jobs.scheduling.ScheduledJob;
import io.locker.spring.Locked;
import io.locker.spring.LockedJob;
import io.locker.spring.call.CallContext;
import io.locker.spring.hold.Body;
import io.locker.spring.hold.LockRequest;
import io.locker.spring.hold.ThreadHolds;
import io.locker.spring.method.Durations;
import io.locker.spring.method.LockedMethod;
import io.locker.spring.method.ReturnKind;
import java.lang.System.Logger.Level;
import java.lang.reflect.Array;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.config.EmbeddedValueResolver;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.env.Environment;
import org.springframework.scheduling.concurrent.SimpleAsyncTaskScheduler;
import org.springframework.util.ClassUtils;
import org.springframework.util.StringUtils;
import org.springframework.util.function.SingletonSupplier;

/**
 * A {@link LockedJob} method, which has a job for each bean. Its {@link LockedMethod} sees to transactions, guards and
 * a lost lock.
 */
public final class JobMethod {
    private static final Pattern PROXY_SUFFIX = Pattern.compile("\\$\\$SpringCGLIB\\$\\$\\d+");

    private final Method method;
    private final Locked annotation;
    private final JobName name;
    private final AcquireOptions options;
    private final CallContext context;
    private final ConfigurableListableBeanFactory beans;
    private final Optional<Duration> overdueAfter;
    private final Duration catchUp;
    private final Map<LockName, BeanJob> jobs = new ConcurrentHashMap<>();
    private final Set<String> taskNames = ConcurrentHashMap.newKeySet();
    private final boolean isReactive;

    /** Throws an {@link IllegalArgumentException} if the method cannot be a job. */
    public JobMethod(
            LockedMethod locked, CallContext context, ConfigurableListableBeanFactory beans, Environment environment) {
        method = locked.method();
        annotation = locked.annotation();
        Class<?> beanClass = locked.beanClass();
        LockedRules.require(!method.isAnnotationPresent(Locked.class), "A job must not also be @Locked.");
        LockedRules.require(
                locked.returnKind() != ReturnKind.FUTURE && !ReturnKind.isAsync(method, beanClass),
                "A job must not be @Async or return a future, because the lock ends with the call; do the work in the"
                        + " method, or return a Mono.");
        isReactive = locked.returnKind().isReactive();
        this.context = context;
        options = locked.jobOptions();
        this.beans = beans;
        name = new JobName(options.nameTemplate(), method, beans);
        LockedJob job = Objects.requireNonNull(AnnotatedElementUtils.findMergedAnnotation(method, LockedJob.class));
        overdueAfter = time("overdueAfter", job.overdueAfter());
        catchUp = time("catchUp", job.catchUp()).orElse(Duration.ZERO);
        JobTimetable.refuseRandomValues(method, environment);
        JobTimetable timetable = newTimetable();
        LockedRules.require(
                catchUp.isZero() || timetable.awaitsCron() || !timetable.awaitsInterval(),
                "catchUp needs a cron schedule; a fixed rate or delay runs at the start if it is due.");
        taskNames.add(ClassUtils.getQualifiedMethodName(method));
        for (Class<?> proxied : ClassUtils.getAllInterfacesForClassAsSet(beanClass)) {
            Optional.ofNullable(ClassUtils.getMethodIfAvailable(proxied, method.getName(), method.getParameterTypes()))
                    .ifPresent(declared -> taskNames.add(ClassUtils.getQualifiedMethodName(declared)));
        }
    }

    /** Says that a scheduled method, which is only {@link Locked}, may have been meant as a job. */
    public static void hintIfScheduled(LockedMethod locked) {
        if (locked.releasesAtOnce()
                && !JobTimetable.schedulesOf(locked.method()).isEmpty()) {
            System.getLogger(Locked.class.getName())
                    .log(
                            Level.INFO,
                            "@Locked prevents overlaps, but each instance may still run the same tick; use @LockedJob"
                                    + " to run it once. method=" + ClassUtils.getQualifiedMethodName(locked.method()));
        }
    }

    private Optional<Duration> time(String attribute, String text) {
        return Optional.ofNullable(beans.resolveEmbeddedValue(text))
                .filter(StringUtils::hasText)
                .map(time -> ScheduledJob.checkTime(attribute, Durations.parse(attribute, time)));
    }

    private JobTimetable newTimetable() {
        return new JobTimetable(method, new EmbeddedValueResolver(beans), overdueAfter);
    }

    public Method method() {
        return method;
    }

    BeanJob jobOf(@Nullable Object bean) {
        return jobNamed(name.of(bean));
    }

    /** Returns the lock that a direct call takes. */
    LockRequest lockOf(BeanJob job) {
        return new LockRequest(context.locker(), job.name(), annotation, options);
    }

    Duration catchUp() {
        return catchUp;
    }

    /** Creates the job of a new bean. Spring names the task of a reactive method after the class of its proxy. */
    public BeanJob addBean(Object bean, Class<?> proxyClass) {
        if (isReactive) {
            taskNames.add(ClassUtils.getUserClass(proxyClass).getName() + "." + method.getName());
        }
        try {
            BeanJob job = newJob(name.of(bean));
            LockedRules.require(job.name().equals(name.of(bean)), "The name of a job must not change.");
            jobs.put(job.name(), job);
            return job;
        } catch (RuntimeException e) {
            throw LockedMethod.refusal(method, String.valueOf(e.getMessage()), e);
        }
    }

    /** Returns whether a new bean with this name replaces the last one, as after a refresh of Spring Cloud. */
    boolean hasOneInstance(String beanName) {
        if (!beans.containsBeanDefinition(beanName)) {
            return false;
        }
        BeanDefinition definition = beans.getMergedBeanDefinition(beanName);
        return definition.isSingleton() || "refresh".equals(definition.getScope());
    }

    private BeanJob jobNamed(LockName jobName) {
        return jobs.computeIfAbsent(jobName, this::newJob);
    }

    private BeanJob newJob(LockName jobName) {
        JobTimetable timetable = newTimetable();
        Supplier<ScheduledJob> scheduled = () -> new ScheduledJob(
                LockJob.of(beans.getBean(Locker.class).job(jobName.value())).withOptions(options),
                timetable,
                new JobHost(
                        OwnedJobs.applicationName(beans),
                        poolSetting(),
                        context.threads().runningCalls()));
        return new BeanJob(this, jobName, timetable, SingletonSupplier.of(scheduled)::obtain);
    }

    /** Spring Boot uses this scheduler for virtual threads. */
    private String poolSetting() {
        return beans.getBeanNamesForType(SimpleAsyncTaskScheduler.class, false, false).length == 0
                ? "spring.task.scheduling.pool.size"
                : "spring.threads.virtual.enabled, with which all fixedDelay tasks share one thread whatever the pool's"
                        + " size, so give long tasks a fixedRate or cron";
    }

    /** Spring names a task after its method, or after the declaration in an interface if the proxy has only that. */
    boolean isCalledBy(String taskName) {
        return taskNames.contains(isReactive ? PROXY_SUFFIX.matcher(taskName).replaceAll("") : taskName);
    }

    /** Runs a call of the scheduler if it is due. The body finds the hold among those of its thread. */
    @Nullable
    Object runIf(Optional<RunOffer> offer, ThreadHolds holds, OwnTransaction transaction, Body body) throws Throwable {
        AtomicReference<@Nullable Object> result = new AtomicReference<>();
        boolean ran = offer.isPresent() && offer.get().run(transaction, hold -> result.set(holds.lend(hold, body)));
        return ran ? result.get() : skippedResult();
    }

    /** The scheduler ignores the result, but a proxy refuses null in place of a primitive value. */
    private @Nullable Object skippedResult() {
        Class<?> type = method.getReturnType();
        return type.isPrimitive() && type != void.class ? Array.get(Array.newInstance(type, 1), 0) : null;
    }

    /** Runs and records a direct call, which has acquired the lock. */
    @Nullable
    Object runUnder(Hold hold, OwnTransaction transaction, Body body) throws Throwable {
        AtomicReference<@Nullable Object> result = new AtomicReference<>();
        jobNamed(hold.name()).scheduled().runUnder(hold, transaction, same -> result.set(body.run()));
        return result.get();
    }
}

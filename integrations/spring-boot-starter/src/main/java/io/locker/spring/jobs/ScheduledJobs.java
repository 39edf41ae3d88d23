package io.locker.spring.jobs;

import io.locker.api.LockName;
import io.locker.api.NotPermittedException;
import io.locker.internal.framework.OwnTransaction;
import io.locker.jobs.scheduling.RunOffer;
import io.locker.spring.Locked;
import io.locker.spring.LockedJob;
import io.locker.spring.hold.Body;
import io.locker.spring.hold.ThreadHolds;
import io.locker.spring.method.LockedMethod;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.ApplicationListener;
import org.springframework.context.event.ApplicationEventMulticaster;
import org.springframework.context.event.ContextRefreshedEvent;
import org.springframework.scheduling.TaskScheduler;
import org.springframework.scheduling.annotation.SchedulingConfigurer;
import org.springframework.scheduling.config.ScheduledTaskRegistrar;
import org.springframework.util.ClassUtils;
import org.springframework.util.ObjectUtils;

/**
 * The {@link LockedJob} methods of a context. Connects them to Spring's scheduling, and tells a call of the scheduler
 * from a direct one. The scheduler of a context without jobs is left as it is.
 */
public final class ScheduledJobs {
    private static final Logger LOG = System.getLogger(Locked.class.getName());

    private final Map<LockName, BeanJob> jobs = new ConcurrentHashMap<>();
    private final List<BeanJob> unscheduled = new CopyOnWriteArrayList<>();
    private final Set<JobMethod> warnedOfDirectCalls = ConcurrentHashMap.newKeySet();
    private final List<ScheduledTaskRegistrar> registrars = new CopyOnWriteArrayList<>();
    private final List<Consumer<BeanJob>> listeners = new CopyOnWriteArrayList<>();
    private final Map<LockName, String> beanNames = new ConcurrentHashMap<>();

    @SuppressWarnings("ThreadLocalUsage") // each context has its own jobs
    private final ThreadLocal<@Nullable Firing> firings = new ThreadLocal<>();

    private final Set<JobMethod> recognized = ConcurrentHashMap.newKeySet();
    private volatile boolean sawOtherTask;

    /** A call of the scheduler that has not started its job yet. */
    private record Firing(String taskName, Function<BeanJob, Optional<RunOffer>> offer) {}

    /** Adds a job before Spring schedules its method. */
    public void add(BeanJob job, String beanName) {
        BeanJob earlier = jobs.putIfAbsent(job.name(), job);
        String earlierBean = beanNames.putIfAbsent(job.name(), beanName);
        if (earlier == null) {
            decorateSchedulers();
            listeners.forEach(listener -> listener.accept(job));
        } else if (earlier.method() != job.method()) {
            throw LockedMethod.refusal(
                    job.method().method(),
                    "Another method has the same job name, so each would suppress the other. other="
                            + ClassUtils.getQualifiedMethodName(earlier.method().method()),
                    null);
        } else if (earlier.isCancelled()
                || (beanName.equals(earlierBean) && job.method().hasOneInstance(beanName))) {
            earlier.cancel();
            beanNames.put(job.name(), beanName);
            jobs.put(job.name(), job);
        } else if (job.timetable().isEnabled()) {
            LOG.log(
                    Level.WARNING,
                    "Two beans share the name of one job, so only one of them runs each tick. To give each its own job,"
                            + " use a property of the bean in the name, as in report/#{tenant}. name=" + job.name()
                            + " bean=" + beanName);
        }
        unscheduled.removeIf(
                each -> !each.timetable().awaitsCron() && !each.timetable().awaitsInterval());
        unscheduled.add(job);
    }

    /** Passes each present and future job to a listener, at least once. */
    public void forEach(Consumer<BeanJob> listener) {
        listeners.add(listener);
        jobs.values().forEach(listener);
    }

    /** A configurer without a bean definition runs after all others, so it sees the scheduler that they have chosen. */
    public void start(ConfigurableListableBeanFactory beans) {
        forEach(ScheduledJobs::requireSupport);
        OwnedJobs owned = new OwnedJobs(beans, jobs.values());
        listeners.add(owned::claim);
        beans.registerSingleton(ObjectUtils.identityToString(owned), owned);
        SchedulingConfigurer configurer = registrar -> {
            registrars.add(registrar);
            decorateSchedulers();
        };
        beans.registerSingleton(ObjectUtils.identityToString(this), configurer);
        if (!jobs.isEmpty()) {
            beans.getBeanProvider(ApplicationEventMulticaster.class)
                    .ifUnique(events -> events.addApplicationListener(new StartCheck(beans)));
        }
    }

    private static void requireSupport(BeanJob job) {
        try {
            job.scheduled().job().requireSupport();
        } catch (NotPermittedException e) {
            throw LockedMethod.refusal(job.method().method(), String.valueOf(e.getMessage()), e);
        }
    }

    private synchronized void decorateSchedulers() {
        for (ScheduledTaskRegistrar registrar : registrars) {
            TaskScheduler scheduler = registrar.getScheduler();
            if (!jobs.isEmpty() && scheduler != null && !(scheduler instanceof JobAwareScheduler)) {
                registrar.setTaskScheduler(new JobAwareScheduler(scheduler, this));
            }
        }
    }

    /**
     * Notes that a task is being scheduled, and returns the job that it calls. A task does not show its bean, but
     * Spring schedules the beans in the order of their creation. Each call checks this against its real bean.
     */
    Optional<JobTask.Target> recognize(Runnable task, Predicate<JobTimetable> awaitsTask) {
        List<BeanJob> called = Stream.concat(
                        unscheduled.stream().filter(job -> awaitsTask.test(job.timetable())), jobs.values().stream())
                .filter(job -> job.method().isCalledBy(task.toString()))
                .toList();
        called.forEach(job -> recognized.add(job.method()));
        if (called.isEmpty()) {
            sawOtherTask = true;
        }
        return called.stream().findFirst().map(job -> new JobTask.Target(task, job, this));
    }

    /** Runs a task, whose job then starts only on the given offer. */
    void fire(Runnable task, Function<BeanJob, Optional<RunOffer>> offer) {
        firings.set(new Firing(task.toString(), offer));
        try {
            task.run();
        } finally {
            firings.remove();
        }
    }

    /** Runs a call of a job's method. Once the job has started, a nested call or a retry counts as a direct one. */
    public @Nullable Object call(BeanJob job, ThreadHolds holds, OwnTransaction transaction, Body body)
            throws Throwable {
        Firing firing = firings.get();
        if (firing == null || !job.method().isCalledBy(firing.taskName)) {
            warnIfDisabled(job);
            return body.run();
        }
        return job.method().runIf(firing.offer.apply(job), holds, transaction, () -> {
            firings.remove();
            return body.run();
        });
    }

    /** Returns the scheduler's call that this thread is making for a job, or empty for a direct call. Uses it up. */
    Optional<Supplier<Optional<RunOffer>>> takeCall(BeanJob job) {
        Firing firing = firings.get();
        if (firing == null || !job.method().isCalledBy(firing.taskName)) {
            warnIfDisabled(job);
            return Optional.empty();
        }
        firings.remove();
        return Optional.of(() -> firing.offer.apply(job));
    }

    private void warnIfDisabled(BeanJob job) {
        if (!job.timetable().isEnabled()
                && !recognized.contains(job.method())
                && warnedOfDirectCalls.add(job.method())) {
            LOG.log(
                    Level.WARNING,
                    "The job's schedule is disabled, so this call has no tick. If another scheduler makes such calls,"
                            + " the job runs on every instance; pass its tick to Locker.job(name).runOnceFor."
                            + " name=" + job.name() + " method="
                            + ClassUtils.getQualifiedMethodName(job.method().method()));
        }
    }

    /** Fails the start if a job's task was disguised, because every instance would run each of its ticks. */
    private final class StartCheck implements ApplicationListener<ContextRefreshedEvent> {
        private final ConfigurableListableBeanFactory beans;

        StartCheck(ConfigurableListableBeanFactory beans) {
            this.beans = beans;
        }

        @Override
        public void onApplicationEvent(ContextRefreshedEvent event) {
            if (!beans.equals(event.getApplicationContext().getAutowireCapableBeanFactory())) {
                return; // a child context
            }
            if (registrars.isEmpty()) {
                LOG.log(Level.WARNING, "No scheduler runs the jobs; add @EnableScheduling. jobs=" + jobs.keySet());
            }
            for (BeanJob job : jobs.values()) {
                if (sawOtherTask && job.timetable().isEnabled() && !recognized.contains(job.method())) {
                    throw LockedMethod.refusal(
                            job.method().method(),
                            "No scheduled task has this name; a wrapper of tasks must forward toString().",
                            null);
                }
            }
        }
    }
}

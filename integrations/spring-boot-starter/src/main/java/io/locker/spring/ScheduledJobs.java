package io.locker.spring;

import io.locker.api.LockName;
import io.locker.api.NotPermittedException;
import io.locker.jobs.RunCondition;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Function;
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
final class ScheduledJobs {
    private final Map<LockName, JobMethod> jobs = new ConcurrentHashMap<>();
    private final List<ScheduledTaskRegistrar> registrars = new CopyOnWriteArrayList<>();
    private final List<Consumer<JobMethod>> listeners = new CopyOnWriteArrayList<>();
    private final Map<Thread, Firing> firings = new ConcurrentHashMap<>();
    private final Set<JobMethod> recognized = ConcurrentHashMap.newKeySet();
    private volatile boolean sawOtherTask;

    /** A call of the scheduler that has not started its job yet. */
    private record Firing(String taskName, Function<JobMethod, RunCondition> condition) {}

    /** Adds a job before Spring schedules its method. */
    void add(JobMethod job) {
        JobMethod earlier = jobs.putIfAbsent(job.name(), job);
        if (earlier == null) {
            decorateSchedulers();
            listeners.forEach(listener -> listener.accept(job));
        } else if (earlier != job) {
            throw LockedMethod.refusal(
                    job.method(),
                    "Another method has the same job name, so each would suppress the other. other="
                            + ClassUtils.getQualifiedMethodName(earlier.method()),
                    null);
        }
    }

    /** Passes each present and future job to a listener, at least once. */
    void forEach(Consumer<JobMethod> listener) {
        listeners.add(listener);
        jobs.values().forEach(listener);
    }

    /** A configurer without a bean definition runs after all others, so it sees the scheduler that they have chosen. */
    void start(ConfigurableListableBeanFactory beans) {
        forEach(ScheduledJobs::requireSupport);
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

    private static void requireSupport(JobMethod job) {
        try {
            job.job().requireSupport();
        } catch (NotPermittedException e) {
            throw LockedMethod.refusal(job.method(), String.valueOf(e.getMessage()), e);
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

    /** Notes that a task is being scheduled, and returns whether it calls a job. */
    boolean recognize(Runnable task) {
        List<JobMethod> called = jobs.values().stream()
                .filter(job -> job.isCalledBy(task.toString()))
                .toList();
        recognized.addAll(called);
        if (called.isEmpty()) {
            sawOtherTask = true;
        }
        return !called.isEmpty();
    }

    /** Runs a task, whose job then starts only on the given condition. */
    void fire(Runnable task, Function<JobMethod, RunCondition> condition) {
        firings.put(Thread.currentThread(), new Firing(task.toString(), condition));
        try {
            task.run();
        } finally {
            firings.remove(Thread.currentThread());
        }
    }

    /** Runs a call of a job's method. Once the job has started, a nested call or a retry counts as a direct one. */
    @Nullable
    Object call(JobMethod job, CurrentHolds holds, JobMethod.Body body) throws Throwable {
        Firing firing = firings.get(Thread.currentThread());
        if (firing == null || !job.isCalledBy(firing.taskName)) {
            return body.run();
        }
        return job.runIf(firing.condition.apply(job), holds, () -> {
            firings.remove(Thread.currentThread());
            return body.run();
        });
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
                System.getLogger(Locked.class.getName())
                        .log(Level.WARNING, "No scheduler runs the jobs; add @EnableScheduling. jobs=" + jobs.keySet());
            }
            for (JobMethod job : jobs.values()) {
                if (sawOtherTask && job.timetable().isEnabled() && !recognized.contains(job)) {
                    throw LockedMethod.refusal(
                            job.method(),
                            "No scheduled task has this name; a wrapper of tasks must forward toString().",
                            null);
                }
            }
        }
    }
}

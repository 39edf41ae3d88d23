package io.locker.quarkus;

import io.locker.api.LockName;
import io.quarkus.scheduler.ScheduledExecution;
import io.quarkus.scheduler.Scheduler;
import io.quarkus.scheduler.Trigger;
import jakarta.enterprise.inject.Instance;
import jakarta.enterprise.inject.spi.CDI;
import java.lang.System.Logger.Level;
import java.lang.reflect.Method;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/** Finds the {@link LockedJob} methods that Quarkus has scheduled, and announces their ticks. */
final class JobAnnouncer {
    private JobAnnouncer() {}

    /** Fails the start if another application has one of the jobs. */
    static void announceAll(ScheduledJobs jobs, BeanCaller beans) {
        Instance<Scheduler> found = CDI.current().select(Scheduler.class);
        Set<Method> seen = new HashSet<>();
        Map<BeanJob, Trigger> triggers = new LinkedHashMap<>();
        for (Trigger trigger : triggersOf(found)) {
            logFailure(
                    trigger,
                    () -> methodOf(trigger).filter(seen::add).ifPresent(method -> {
                        JobMethod job = jobs.parsed(method, method.getAnnotation(LockedJob.class));
                        LockName name = job.dependsOnBean() ? beans.withBeanOf(method, job::nameOf) : job.nameOf(null);
                        triggers.put(jobs.jobOf(job, name), trigger);
                    }));
        }
        triggers.keySet().forEach(jobs::claim);
        triggers.forEach((job, trigger) -> logFailure(
                trigger,
                () -> job.announce(
                        trigger, found.get().isRunning() && !found.get().isPaused(trigger.getId()))));
    }

    /** A failure is only logged, because the first run announces the ticks too. */
    private static void logFailure(Trigger trigger, Runnable step) {
        try {
            step.run();
        } catch (RuntimeException e) {
            System.getLogger("io.locker.jobs")
                    .log(
                            Level.WARNING,
                            "Cannot announce the ticks of a job. method=" + trigger.getMethodDescription(),
                            e);
        }
    }

    private static List<Trigger> triggersOf(Instance<Scheduler> found) {
        try {
            return found.isResolvable() ? found.get().getScheduledJobs() : List.of();
        } catch (UnsupportedOperationException notStarted) {
            return List.of();
        }
    }

    /** The description of a trigger is {@code CLASS#METHOD}, or null if the application has built it. */
    private static Optional<Method> methodOf(Trigger trigger) {
        String[] parts = Objects.toString(trigger.getMethodDescription(), "").split("#", 2);
        try {
            return parts.length < 2
                    ? Optional.empty()
                    : Optional.of(Class.forName(
                                            parts[0],
                                            false,
                                            Thread.currentThread().getContextClassLoader())
                                    .getDeclaredMethod(parts[1], ScheduledExecution.class))
                            .filter(method -> method.isAnnotationPresent(LockedJob.class));
        } catch (ClassNotFoundException | NoSuchMethodException notAJob) {
            return Optional.empty();
        }
    }
}

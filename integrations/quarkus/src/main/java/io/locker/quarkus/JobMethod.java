package io.locker.quarkus;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.locker.Locker;
import io.locker.api.LockMode;
import io.locker.api.LockName;
import io.locker.jobs.JobSchedule;
import io.locker.jobs.LockJob;
import io.locker.jobs.RunCondition;
import io.quarkus.scheduler.Scheduled;
import io.quarkus.scheduler.ScheduledExecution;
import io.quarkus.scheduler.Trigger;
import jakarta.enterprise.util.AnnotationLiteral;
import java.lang.reflect.Method;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A method with its validated {@link LockedJob} annotation. Only this class needs the scheduler of Quarkus. */
final class JobMethod {
    private final String methodName;
    private final LockedMethod locked;
    private final LockName name;
    private final boolean hasCron;

    @GuardedBy("this")
    private @Nullable RunCondition interval;

    /** What a call of the scheduler says about the job. */
    record Firing(RunCondition condition, Supplier<Optional<JobSchedule>> schedule) {}

    /** Throws an {@link IllegalArgumentException} that names the method if the annotation cannot be honoured. */
    JobMethod(Method method, LockedJob job, Optional<Duration> defaultWaitTime) {
        methodName = method.getName();
        locked = new LockedMethod(method, new AsLocked(job), defaultWaitTime);
        require(
                method.getParameterCount() == 1
                        && method.getParameterTypes()[0].getName().equals("io.quarkus.scheduler.ScheduledExecution"),
                "A @LockedJob method must have one parameter, a ScheduledExecution, which says which tick is due.");
        require(method.getReturnType() == void.class, "A @LockedJob method must return void.");
        require(!job.value().contains("{"), "The name of a @LockedJob must not contain a placeholder.");
        require(!method.isAnnotationPresent(Locked.class), "A @LockedJob method must not also be @Locked.");
        Scheduled[] schedules = method.getAnnotationsByType(Scheduled.class);
        require(schedules.length > 0, "A @LockedJob method must be @Scheduled; otherwise use Locker.job.");
        hasCron = Stream.of(schedules).allMatch(each -> each.every().isEmpty());
        require(
                hasCron || (schedules.length == 1 && schedules[0].cron().isEmpty()),
                "A @LockedJob method with every must have no other schedule.");
        name = LockName.encode(job.value());
    }

    private void require(boolean condition, String message) {
        if (!condition) {
            throw new IllegalArgumentException(message + " method=" + locked);
        }
    }

    LockedMethod locked() {
        return locked;
    }

    LockJob jobOn(Locker locker) {
        return LockJob.of(locker.job(name.value())).withOptions(locked.options());
    }

    /** Returns empty for a direct call, which passes null or the execution of another method. */
    Optional<Firing> firingOf(@Nullable Object argument, LockJob job) {
        if (!(argument instanceof ScheduledExecution execution)) {
            return Optional.empty();
        }
        Trigger trigger = execution.getTrigger();
        String caller = trigger.getMethodDescription();
        if (caller != null && !caller.endsWith("#" + methodName)) {
            return Optional.empty();
        }
        Instant tick = execution.getScheduledFireTime();
        RunCondition condition = hasCron
                ? job.onceFor(tick, Objects.requireNonNullElse(trigger.getNextFireTime(), tick))
                : intervalOf(trigger, job);
        return Optional.of(new Firing(condition, () -> Optional.of(scheduleOf(trigger))));
    }

    /** The trigger has resolved the annotation's property expressions. It may fire again between two reads. */
    private synchronized RunCondition intervalOf(Trigger trigger, LockJob job) {
        while (interval == null) {
            Instant previous = trigger.getPreviousFireTime();
            Instant next = trigger.getNextFireTime();
            if (previous.equals(trigger.getPreviousFireTime())) {
                interval = job.every(Duration.between(previous, next), false);
            }
        }
        return interval;
    }

    private static JobSchedule scheduleOf(Trigger trigger) {
        Instant next = trigger.getNextFireTime();
        return next == null ? JobSchedule.neverDue() : JobSchedule.dueIn(Duration.between(Instant.now(), next));
    }

    /** The annotation that gives a job its lock. */
    @SuppressWarnings({"serial", "ImmutableAnnotationChecker"}) // never serialized, and annotations are immutable
    private static final class AsLocked extends AnnotationLiteral<Locked> implements Locked {
        private final LockedJob job;

        AsLocked(LockedJob job) {
            this.job = job;
        }

        @Override
        public String value() {
            return job.value();
        }

        @Override
        public String maxHold() {
            return job.maxHold();
        }

        @Override
        public LockMode mode() {
            return LockMode.EXCLUSIVE;
        }

        @Override
        public String waitTime() {
            return "";
        }

        @Override
        public OnBusy onBusy() {
            return OnBusy.THROW;
        }

        @Override
        public String holdAtLeast() {
            return "";
        }

        @Override
        public boolean joinTransaction() {
            return false;
        }
    }
}

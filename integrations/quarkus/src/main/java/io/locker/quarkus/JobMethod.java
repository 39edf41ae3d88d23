package io.locker.quarkus;

import io.locker.api.LockMode;
import io.locker.api.LockName;
import io.locker.jobs.scheduling.ScheduledJob;
import io.quarkus.scheduler.Scheduled;
import jakarta.enterprise.util.AnnotationLiteral;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A method with its validated {@link LockedJob} annotation. */
final class JobMethod {
    private final Method method;
    private final LockedJob job;
    private final Optional<Duration> defaultWaitTime;
    private final LockedMethod locked;
    private final Optional<Duration> overdueAfter;
    private final Duration catchUp;

    /** Throws an {@link IllegalArgumentException} that names the method if the annotation cannot be honoured. */
    JobMethod(Method method, LockedJob job, Optional<Duration> defaultWaitTime) {
        this.method = method;
        this.job = job;
        this.defaultWaitTime = defaultWaitTime;
        locked = new LockedMethod(method, new AsLocked(job), defaultWaitTime, text -> NameTemplate.ofJob(text, method));
        require(
                method.getParameterCount() == 1
                        && method.getParameterTypes()[0].getName().equals("io.quarkus.scheduler.ScheduledExecution"),
                "A @LockedJob method must have one parameter, a ScheduledExecution, which says which tick is due.");
        require(method.getReturnType() == void.class, "A @LockedJob method must return void.");
        require(
                !dependsOnBean() || !Modifier.isStatic(method.getModifiers()),
                "The name of a static @LockedJob method must not contain a placeholder.");
        require(!method.isAnnotationPresent(Locked.class), "A @LockedJob method must not also be @Locked.");
        Scheduled[] schedules = method.getAnnotationsByType(Scheduled.class);
        require(
                schedules.length > 0,
                "A @LockedJob method must be @Scheduled; for a method that other code calls, use"
                        + " @Locked(onBusy = SKIP), and for another scheduler, Locker.job.");
        boolean hasCron = Stream.of(schedules).allMatch(each -> each.every().isEmpty());
        require(
                hasCron || (schedules.length == 1 && schedules[0].cron().isEmpty()),
                "A @LockedJob method with every must have no other schedule.");
        overdueAfter = time("overdueAfter", job.overdueAfter());
        catchUp = time("catchUp", job.catchUp()).orElse(Duration.ZERO);
        require(
                catchUp.isZero()
                        || (hasCron
                                && Stream.of(schedules)
                                        .allMatch(each -> each.skipExecutionIf() == Scheduled.Never.class)),
                "catchUp needs a cron schedule without skipExecutionIf.");
    }

    private Optional<Duration> time(String attribute, String text) {
        try {
            return Settings.parseDuration(attribute, text).map(time -> ScheduledJob.checkTime(attribute, time));
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(e.getMessage() + " method=" + locked, e);
        }
    }

    private void require(boolean condition, String message) {
        if (!condition) {
            throw new IllegalArgumentException(message + " method=" + locked);
        }
    }

    Method method() {
        return method;
    }

    Optional<Duration> overdueAfter() {
        return overdueAfter;
    }

    Duration catchUp() {
        return catchUp;
    }

    boolean dependsOnBean() {
        return job.value().contains("{");
    }

    /** Returns the name of the job. The bean may be null unless the name depends on it. */
    LockName nameOf(@Nullable Object bean) {
        return locked.locksOf(new Object[] {bean}).firstKey();
    }

    /** Returns the method as one that locks the given name. */
    LockedMethod locking(LockName name) {
        return new LockedMethod(method, new AsLocked(job), defaultWaitTime, text -> new NameTemplate(name, method));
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
        public String[] all() {
            return new String[0];
        }

        @Override
        public boolean guard() {
            return job.guard();
        }

        @Override
        public String dataSource() {
            return job.dataSource();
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
            return job.onBusy();
        }

        @Override
        public boolean interruptOnLoss() {
            return job.interruptOnLoss();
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

package io.locker.quarkus;

import com.cronutils.model.CronType;
import com.cronutils.model.time.ExecutionTime;
import io.locker.jobs.history.JobSchedule;
import io.locker.jobs.history.Timetable;
import io.quarkus.scheduler.Scheduled;
import io.quarkus.scheduler.Trigger;
import io.quarkus.scheduler.common.runtime.CronParser;
import io.quarkus.scheduler.common.runtime.util.SchedulerUtils;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The {@link Scheduled} annotations of a {@link LockedJob} method. A trigger of Quarkus shows only its next tick, so
 * this class computes the others with the scheduler's own classes. If that fails, it follows the trigger.
 */
final class JobTimetable implements Timetable {
    private final Settings settings;
    private final Optional<Duration> overdueAfter;
    private final List<CronTicks> crons = new ArrayList<>();
    private final boolean hasInterval;
    private final boolean complete;
    private volatile @Nullable Interval interval;
    private volatile @Nullable Trigger trigger;

    JobTimetable(JobMethod method, Settings settings) {
        this.settings = settings;
        overdueAfter = method.overdueAfter();
        Scheduled[] schedules = method.method().getAnnotationsByType(Scheduled.class);
        hasInterval = !schedules[0].every().isEmpty();
        complete = Stream.of(schedules).allMatch(this::read);
    }

    private boolean read(Scheduled schedule) {
        try {
            if (hasInterval) {
                SchedulerUtils.parseEveryAsMillis(schedule)
                        .ifPresent(millis -> interval = new Interval(Duration.ofMillis(millis), false, now()));
                return true;
            }
            String cron = SchedulerUtils.lookUpPropertyValue(schedule.cron());
            if (!SchedulerUtils.isOff(cron)) {
                String type = settings.text("quarkus.scheduler.cron-type").orElse("quartz");
                crons.add(new CronTicks(
                        ExecutionTime.forCron(
                                new CronParser(CronType.valueOf(type.toUpperCase(Locale.ROOT))).parse(cron)),
                        Objects.requireNonNullElseGet(
                                SchedulerUtils.parseCronTimeZone(schedule), ZoneId::systemDefault)));
            }
            return true;
        } catch (RuntimeException unknownSyntax) {
            return false;
        }
    }

    boolean hasInterval() {
        return hasInterval;
    }

    boolean isDisabled() {
        return complete && crons.isEmpty() && interval == null;
    }

    /** Notes a trigger at the start of the application. Its next time includes any initial delay. */
    void startWith(Trigger started) {
        Interval every = interval;
        Instant next = started.getNextFireTime();
        if (every != null && next != null) {
            interval = new Interval(every.length(), false, next);
        }
    }

    /** Notes a trigger that has fired. It may fire again between two reads. */
    void follow(Trigger fired) {
        trigger = fired;
        while (hasInterval && interval == null) {
            Instant previous = fired.getPreviousFireTime();
            Instant next = fired.getNextFireTime();
            if (previous.equals(fired.getPreviousFireTime())) {
                interval = new Interval(Duration.between(previous, next), false, now());
            }
        }
    }

    @Override
    public Instant now() {
        return Instant.now();
    }

    @Override
    public Optional<Instant> timeAfter(Instant time) {
        if (!complete && !hasInterval) {
            return Optional.ofNullable(trigger).map(Trigger::getNextFireTime).filter(time::isBefore);
        }
        return crons.stream().flatMap(cron -> cron.firstAfter(time).stream()).min(Comparator.naturalOrder());
    }

    /** Returns the latest tick at or before a time. */
    Optional<Instant> tickUpTo(Instant time) {
        return complete
                ? crons.stream().flatMap(cron -> cron.lastUpTo(time).stream()).max(Comparator.naturalOrder())
                : Optional.empty();
    }

    @Override
    public boolean isComplete() {
        return complete;
    }

    @Override
    public Optional<Interval> interval() {
        return Optional.ofNullable(interval);
    }

    /** Another instance may need a whole interval more to take a job over. */
    @Override
    public Optional<Duration> overdueAfter() {
        return overdueAfter.or(() -> interval().map(Interval::length).map(JobSchedule::graceFor));
    }

    @Override
    public boolean isOverdueAfterDefault() {
        return overdueAfter.isEmpty() && interval != null;
    }
}

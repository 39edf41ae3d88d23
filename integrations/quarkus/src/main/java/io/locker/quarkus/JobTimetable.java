package io.locker.quarkus;

import com.cronutils.model.CronType;
import com.cronutils.model.definition.CronDefinitionBuilder;
import com.cronutils.model.time.ExecutionTime;
import com.cronutils.parser.CronParser;
import io.locker.jobs.history.JobSchedule;
import io.locker.jobs.history.Timetable;
import io.quarkus.scheduler.Scheduled;
import io.quarkus.scheduler.Trigger;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The {@link Scheduled} annotations of a {@link LockedJob} method. A trigger of Quarkus shows only its next tick, so
 * this class computes the others with the scheduler's own parser. If that fails, it follows the trigger.
 */
final class JobTimetable implements Timetable {
    private static final Set<String> DISABLED = Set.of("off", "disabled");

    private final Settings settings;
    private final Optional<Duration> overdueAfter;
    private final List<Cron> crons = new ArrayList<>();
    private final boolean hasInterval;
    private final boolean complete;
    private volatile @Nullable Interval interval;
    private volatile @Nullable Trigger trigger;

    private record Cron(ExecutionTime times, ZoneId zone) {}

    JobTimetable(JobMethod method, Settings settings) {
        this.settings = settings;
        overdueAfter = method.overdueAfter();
        Scheduled[] schedules = method.method().getAnnotationsByType(Scheduled.class);
        hasInterval = !schedules[0].every().isEmpty();
        complete = Stream.of(schedules).allMatch(this::read);
    }

    private boolean read(Scheduled schedule) {
        try {
            String text = resolve(hasInterval ? schedule.every() : schedule.cron());
            if (DISABLED.contains(text.toLowerCase(Locale.ROOT))) {
                return true;
            }
            if (hasInterval) {
                interval = new Interval(Settings.parseDuration("every", text).orElseThrow(), false, now());
            } else {
                String type = settings.text("quarkus.scheduler.cron-type")
                        .orElse("quartz")
                        .toUpperCase(Locale.ROOT);
                CronParser parser = new CronParser(CronDefinitionBuilder.instanceDefinitionFor(CronType.valueOf(type)));
                String zone = resolve(schedule.timeZone());
                crons.add(new Cron(
                        ExecutionTime.forCron(parser.parse(text)),
                        zone.equals(Scheduled.DEFAULT_TIMEZONE) ? ZoneId.systemDefault() : ZoneId.of(zone)));
            }
            return true;
        } catch (RuntimeException unknownSyntax) {
            return false;
        }
    }

    /** Expands {@code {key}}, {@code ${key}} and {@code ${key:default}}, the innermost first. */
    private String resolve(String attribute) {
        String text = attribute.strip().startsWith("{") ? "$" + attribute.strip() : attribute;
        for (int start = text.lastIndexOf("${"); start >= 0; start = text.lastIndexOf("${", start - 1)) {
            int end = text.indexOf('}', start);
            String[] keyAndDefault = text.substring(start + 2, end).split(":", 2);
            String value = settings.text(keyAndDefault[0])
                    .or(() -> Stream.of(keyAndDefault).skip(1).findFirst())
                    .orElseThrow();
            text = text.substring(0, start) + value + text.substring(end + 1);
        }
        return text.strip();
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
        return crons.stream()
                .flatMap(cron ->
                        cron
                                .times
                                .nextExecution(
                                        time.truncatedTo(ChronoUnit.SECONDS).atZone(cron.zone))
                                .stream())
                .map(ZonedDateTime::toInstant)
                .filter(time::isBefore)
                .min(Comparator.naturalOrder());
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

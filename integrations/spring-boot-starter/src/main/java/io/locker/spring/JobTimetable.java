package io.locker.spring;

import io.locker.jobs.JobSchedule;
import java.lang.reflect.Method;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.scheduling.TriggerContext;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.annotation.Schedules;
import org.springframework.scheduling.support.CronTrigger;
import org.springframework.scheduling.support.SimpleTriggerContext;
import org.springframework.util.StringUtils;
import org.springframework.util.StringValueResolver;

/** The {@link Scheduled} annotations of a {@link LockedJob} method, which say when the job is due again. */
final class JobTimetable {
    private final List<CronTrigger> crons = new ArrayList<>();
    private final boolean hasInterval;

    /** The clock and the interval are those of the scheduler, and are known from its first call. */
    private volatile Clock clock = Clock.system(ZoneId.systemDefault());

    private volatile @Nullable Duration interval;

    /** Throws an {@link IllegalArgumentException} if the instances could not agree on these schedules. */
    JobTimetable(Method method, StringValueResolver values) {
        Set<Scheduled> schedules = schedulesOf(method);
        LockedMethod.require(!schedules.isEmpty(), "A job must be @Scheduled; for another scheduler, use Locker.job.");
        int intervals = 0;
        for (Scheduled each : schedules) {
            String cron = resolve(each.cron(), values);
            if (cron.isEmpty()) {
                boolean repeats = each.fixedRate() >= 0
                        || each.fixedDelay() >= 0
                        || !resolve(each.fixedRateString(), values).isEmpty()
                        || !resolve(each.fixedDelayString(), values).isEmpty();
                LockedMethod.require(repeats, "A one-time task has no tick; set cron, fixedRate or fixedDelay.");
                intervals++;
            } else if (!cron.equals(Scheduled.CRON_DISABLED)) {
                String zone = resolve(each.zone(), values);
                crons.add(
                        zone.isEmpty()
                                ? new CronTrigger(cron)
                                : new CronTrigger(cron, StringUtils.parseTimeZoneString(zone)));
            }
        }
        LockedMethod.require(intervals <= 1, "A job can keep only one fixedRate or fixedDelay; use cron for others.");
        hasInterval = intervals > 0;
    }

    static Set<Scheduled> schedulesOf(Method method) {
        return AnnotatedElementUtils.getMergedRepeatableAnnotations(method, Scheduled.class, Schedules.class);
    }

    private static String resolve(String text, StringValueResolver values) {
        return text.isBlank()
                ? ""
                : Objects.toString(values.resolveStringValue(text), "").strip();
    }

    boolean isEnabled() {
        return hasInterval || !crons.isEmpty();
    }

    void setClock(Clock clock) {
        this.clock = clock;
    }

    void setInterval(Duration interval) {
        this.interval = interval;
    }

    /** Returns the earliest tick of all cron expressions after the given time. */
    Optional<Instant> tickAfter(Instant time) {
        TriggerContext context = new SimpleTriggerContext(Clock.fixed(time, clock.getZone()));
        return crons.stream()
                .flatMap(cron -> Stream.ofNullable(cron.nextExecution(context)))
                .min(Comparator.naturalOrder());
    }

    /** Returns when the job is due again, counted from now; empty if this instance does not know. */
    Optional<JobSchedule> schedule() {
        Instant now = clock.instant();
        return Stream.concat(
                        tickAfter(now).map(tick -> Duration.between(now, tick)).stream(), Stream.ofNullable(interval))
                .min(Comparator.naturalOrder())
                .map(JobSchedule::dueIn);
    }
}

package io.locker.spring.jobs;

import io.locker.internal.framework.LockedRules;
import io.locker.jobs.history.Timetable;
import io.locker.spring.LockedJob;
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
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.env.Environment;
import org.springframework.scheduling.Trigger;
import org.springframework.scheduling.TriggerContext;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.annotation.Schedules;
import org.springframework.scheduling.support.CronTrigger;
import org.springframework.scheduling.support.SimpleTriggerContext;
import org.springframework.util.StringUtils;
import org.springframework.util.StringValueResolver;

/** The {@link Scheduled} annotations of a {@link LockedJob} method, which say when the job is due again. */
final class JobTimetable implements Timetable {
    private final List<CronTrigger> crons = new ArrayList<>();
    private final boolean hasInterval;
    private final Optional<Duration> overdueAfter;

    /** The triggers that Spring has scheduled. An expression with a varying value makes them differ from the above. */
    private final List<Trigger> triggers = new CopyOnWriteArrayList<>();

    /** The clock and the interval are those of the scheduler, and are known once it has the task. */
    private volatile Clock clock = Clock.system(ZoneId.systemDefault());

    private volatile @Nullable Interval interval;

    /** Throws an {@link IllegalArgumentException} if the instances could not agree on these schedules. */
    JobTimetable(Method method, StringValueResolver values, Optional<Duration> overdueAfter) {
        this.overdueAfter = overdueAfter;
        Set<Scheduled> schedules = schedulesOf(method);
        LockedRules.require(
                !schedules.isEmpty(),
                "A job must be @Scheduled. For a method that other code calls, use @Locked(onBusy = SKIP),"
                        + " with holdAtLeast for lockAtLeastFor; for another scheduler, use Locker.job.");
        int intervals = 0;
        for (Scheduled each : schedules) {
            String cron = resolve(each.cron(), values);
            if (cron.isEmpty()) {
                boolean repeats = each.fixedRate() >= 0
                        || each.fixedDelay() >= 0
                        || !resolve(each.fixedRateString(), values).isEmpty()
                        || !resolve(each.fixedDelayString(), values).isEmpty();
                LockedRules.require(repeats, "A one-time task has no tick; set cron, fixedRate or fixedDelay.");
                intervals++;
            } else if (!cron.equals(Scheduled.CRON_DISABLED)) {
                String zone = resolve(each.zone(), values);
                crons.add(
                        zone.isEmpty()
                                ? new CronTrigger(cron)
                                : new CronTrigger(cron, StringUtils.parseTimeZoneString(zone)));
            }
        }
        LockedRules.require(intervals <= 1, "A job can keep only one fixedRate or fixedDelay; use cron for others.");
        hasInterval = intervals > 0;
    }

    /** An initial delay may be random, because it has no effect on the ticks or on the interval. */
    static void refuseRandomValues(Method method, Environment environment) {
        schedulesOf(method).stream()
                .flatMap(each -> Stream.of(each.cron(), each.zone(), each.fixedRateString(), each.fixedDelayString()))
                .flatMap(text -> RandomPlaceholders.firstIn(text, environment).stream())
                .findFirst()
                .ifPresent(random -> {
                    throw new IllegalArgumentException(
                            "The schedule has a random value, so each instance would have its own; use a fixed"
                                    + " schedule, or @Locked(onBusy = SKIP) with a holdAtLeast that covers the random"
                                    + " range. found=" + random);
                });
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

    boolean awaitsCron() {
        return triggers.size() < crons.size();
    }

    boolean awaitsInterval() {
        return hasInterval && interval == null;
    }

    void addTrigger(Trigger trigger) {
        triggers.add(trigger);
    }

    void setInterval(Interval interval) {
        this.interval = interval;
    }

    @Override
    public Instant now() {
        return clock.instant();
    }

    /** Any other trigger than a cron expression may have state, so only the scheduler asks it. */
    @Override
    public Optional<Instant> timeAfter(Instant time) {
        TriggerContext context = new SimpleTriggerContext(Clock.fixed(time, clock.getZone()));
        List<? extends Trigger> known =
                !awaitsCron() && triggers.stream().allMatch(each -> each.getClass() == CronTrigger.class)
                        ? triggers
                        : crons;
        return known.stream()
                .flatMap(cron -> Stream.ofNullable(cron.nextExecution(context)))
                .min(Comparator.naturalOrder());
    }

    @Override
    public Optional<Interval> interval() {
        return Optional.ofNullable(interval);
    }

    @Override
    public Optional<Duration> overdueAfter() {
        return overdueAfter;
    }
}

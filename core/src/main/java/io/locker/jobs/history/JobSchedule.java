package io.locker.jobs.history;

import java.time.Duration;
import java.util.Collections;
import java.util.List;

/** How often a job should run: the time of {@code --once-per} or zero, and how long it may go without a run. */
public record JobSchedule(Duration period, Duration overdueAfter) {
    /** No scheduler starts a job more often, so a shorter period only says that no run is to be skipped. */
    public static final Duration SHORTEST_PERIOD = Duration.ofMillis(100);

    private static final Duration SHORTEST_GRACE = Duration.ofMinutes(1);
    static final Duration LONGEST_GRACE = Duration.ofHours(1);

    /** Returns the schedule of a job whose next run is due after the given time. */
    public static JobSchedule dueIn(Duration time, Duration grace) {
        return new JobSchedule(
                Duration.ZERO,
                clamp(time, Duration.ZERO, JobRecord.UNTIL_REPLACED).plus(grace));
    }

    /** Returns the given time, but at least a minute and at most an hour. */
    public static Duration graceFor(Duration time) {
        return clamp(time, SHORTEST_GRACE, LONGEST_GRACE);
    }

    /** Returns the schedule of a job that has no further tick. */
    public static JobSchedule neverDue() {
        return dueIn(JobRecord.UNTIL_REPLACED, LONGEST_GRACE);
    }

    private static Duration clamp(Duration time, Duration least, Duration most) {
        return Collections.max(List.of(least, Collections.min(List.of(time, most))));
    }

    /**
     * Returns the default schedule for a period. Users choose a period somewhat shorter than the interval of their
     * scheduler, so a job is overdue only after two periods.
     */
    public static JobSchedule ofPeriod(Duration period) {
        return new JobSchedule(period, period.multipliedBy(2));
    }
}

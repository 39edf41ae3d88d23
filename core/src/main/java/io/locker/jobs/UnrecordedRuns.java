package io.locker.jobs;

import io.locker.api.NotPermittedException;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Lets a scheduler that knows only the job's lock, such as ShedLock, share the ticks with instances that record them.
 */
public final class UnrecordedRuns {
    private static final Duration LONGEST_SKEW = Duration.ofMinutes(1);

    private UnrecordedRuns() {}

    /**
     * Returns whether the caller, which holds the job's lock, may run the job. If so, uses up the tick that is due.
     *
     * @param spacing the least time since the start of a recorded run
     */
    public static boolean admit(LockJob job, Duration spacing) throws InterruptedException {
        if (!job.isSupported()) {
            return true;
        }
        try {
            AnnouncedSchedule schedule = job.schedules().read().orElse(null);
            return schedule == null
                    ? spacing.isZero()
                            || !hasStartedWithin(spacing, job.history().readRuns())
                    : admitTo(schedule, job, spacing);
        } catch (NotPermittedException refused) {
            return true; // The user's rights name only the job's lock.
        }
    }

    private static boolean admitTo(AnnouncedSchedule schedule, LockJob job, Duration spacing)
            throws InterruptedException {
        TickEvidence evidence = job.schedules().evidence();
        schedule.settle(evidence);
        Optional<Tick> due = schedule.pending.stream()
                .filter(tick -> tick.at().minus(skewAt(tick)).isBefore(schedule.now))
                .min(Comparator.comparing(
                        tick -> Duration.between(tick.at(), schedule.now).abs()));
        boolean followsRun = due.isEmpty()
                && schedule.pending.stream()
                        .limit(1)
                        .anyMatch(next -> hasStartedWithin(skewAt(next), evidence.history()));
        if (schedule.pause != null || followsRun || hasStartedWithin(spacing, evidence.history())) {
            return false;
        }
        if (due.isPresent()) {
            return job.onceFor(due.get().at(), due.get().next()).claim();
        }
        if (schedule.interval != null) {
            // The other instances then wait for an interval. The caller keeps its own rhythm in any case.
            boolean unused = job.every(schedule.interval.length(), false).claim();
        }
        return true;
    }

    /** Returns how far from a tick a call may be, and still be meant for it. */
    private static Duration skewAt(Tick tick) {
        return Collections.min(List.of(tick.gap().dividedBy(2), LONGEST_SKEW));
    }

    private static boolean hasStartedWithin(Duration time, JobHistory history) {
        return history.runs().stream().anyMatch(run -> run.timing().age().abs().compareTo(time) < 0);
    }
}

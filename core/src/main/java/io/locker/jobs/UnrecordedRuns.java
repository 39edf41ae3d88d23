package io.locker.jobs;

import io.locker.api.LockException;
import io.locker.api.NotPermittedException;
import io.locker.jobs.history.JobHistory;
import io.locker.jobs.history.ScheduleStore;
import io.locker.jobs.history.Tick;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Lets a scheduler that knows only the job's lock, such as ShedLock, share the ticks with instances that record them.
 */
public final class UnrecordedRuns {
    /** The purpose of ShedLock's holds. A tick that finds such a holder is its work, and is not missed. */
    public static final String PURPOSE = "ShedLock job";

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
            ScheduleStore.Outlook schedule = job.schedules().outlook().orElse(null);
            return schedule == null
                    ? spacing.isZero()
                            || !hasStartedWithin(spacing, job.history().readRuns())
                    : admitTo(schedule, job, spacing);
        } catch (NotPermittedException refused) {
            return true; // The user's rights name only the job's lock.
        }
    }

    private static boolean admitTo(ScheduleStore.Outlook schedule, LockJob job, Duration spacing)
            throws InterruptedException {
        Optional<Tick> due = schedule.pending().stream()
                .filter(tick -> tick.at().minus(skewAt(tick)).isBefore(schedule.now()))
                .min(Comparator.comparing(
                        tick -> Duration.between(tick.at(), schedule.now()).abs()));
        boolean followsRun = due.isEmpty()
                && schedule.pending().stream()
                        .limit(1)
                        .anyMatch(next -> hasStartedWithin(skewAt(next), schedule.history()));
        if (schedule.paused() || followsRun || hasStartedWithin(spacing, schedule.history())) {
            return false;
        }
        if (due.isPresent() && !job.onceFor(due.get().at(), due.get().next()).claim()) {
            return false;
        }
        if (due.isEmpty() && schedule.interval().isPresent()) {
            // The other instances then wait for an interval. The caller keeps its own rhythm in any case.
            job.every(schedule.interval().get(), false).claim();
        }
        // Without a further announced tick, only this note shows that the job goes on.
        if (schedule.interval().isPresent() || due.stream().toList().equals(schedule.pending())) {
            noteRun(job);
        }
        return true;
    }

    /** The run is claimed by now, so a failure must not keep it from starting. */
    private static void noteRun(LockJob job) throws InterruptedException {
        try {
            job.schedules().noteUnrecordedRun(LONGEST_SKEW);
        } catch (LockException e) {
            job.client().backlog().owe(job.name(), () -> job.schedules().noteUnrecordedRun(LONGEST_SKEW));
        }
    }

    /** Returns how far from a tick a call may be, and still be meant for it. */
    private static Duration skewAt(Tick tick) {
        return Collections.min(List.of(tick.gap().dividedBy(2), LONGEST_SKEW));
    }

    private static boolean hasStartedWithin(Duration time, JobHistory history) {
        return history.runs().stream().anyMatch(run -> run.timing().age().abs().compareTo(time) < 0);
    }
}

package io.locker.jobs.history;

import io.locker.api.JobScheduleInfo;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * What the record of a job's schedule adds to its history.
 *
 * <p>"Paused" and "missed a tick" are not values of {@code JobState}, because a new value would break an exhaustive
 * {@code switch} in existing programs.
 *
 * @param info the ticks and the pause
 * @param setsDeadline whether the record knows when a run is due; if not, the history's own schedule applies
 * @param overdueRun when the run was due for which the job is overdue
 * @param sinceResume the time since the last pause ended
 * @param intervalRun when the next run of a fixed rate or delay is due, if that lies ahead
 * @param graceOfRun how long a run may take, unless the history has a lower limit
 */
public record ScheduleStatus(
        JobScheduleInfo info,
        boolean setsDeadline,
        Optional<Instant> overdueRun,
        Optional<Duration> sinceResume,
        Optional<Instant> intervalRun,
        Optional<Duration> graceOfRun) {
    /** The status of a job without such a record. */
    static final ScheduleStatus NONE = new ScheduleStatus(
            new JobScheduleInfo(Optional.empty(), 0, List.of(), Optional.empty()),
            false,
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty());

    /** Returns who paused the job and when, for people. The function formats the name of a client. */
    public Optional<String> describePause(UnaryOperator<String> holder) {
        return info.pause()
                .map(pause -> "paused by " + holder.apply(pause.by()) + " at "
                        + pause.at().truncatedTo(ChronoUnit.SECONDS));
    }

    /** Returns the number of missed ticks and the last one, for people. */
    public Optional<String> describeMisses() {
        return info.missedTicks().stream()
                .findFirst()
                .map(last -> info.missedCount()
                        + (info.missedCount() == 1 ? " missed tick, at " : " missed ticks, the last at ")
                        + last.tick());
    }
}

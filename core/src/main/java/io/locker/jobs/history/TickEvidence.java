package io.locker.jobs.history;

import java.time.Duration;
import java.time.Instant;
import java.util.stream.Stream;

/** What the other records of a job say about its announced ticks. */
record TickEvidence(JobHistory history, StartedTicks ticks) {

    /** A claim proves no start until its run is recorded, because its writer may never have learned of it. */
    boolean hasStarted(Instant tick) {
        return ticks.contains(tick.toEpochMilli())
                && ticks.claimOf(tick.toEpochMilli())
                        .map(claim -> history.hasRunWith(claim.token()))
                        .orElse(true);
    }

    /** Returns whether a run was in progress at a tick. A run holds the lock a little longer than its record says. */
    boolean fellIntoRun(Tick tick, Instant now) {
        Duration tolerance = tick.tolerance();
        Duration least = Duration.between(tick.at(), now).minus(tolerance);
        Duration most = Duration.between(tick.at(), now).plus(tolerance);
        return history.running().stream().anyMatch(start -> start.age().compareTo(least) >= 0)
                || timings()
                        .anyMatch(run -> run.age().compareTo(least) >= 0
                                && run.sinceEnd().compareTo(most) <= 0);
    }

    /** Returns whether any run has ended since a time. One from far in the future had a wrong clock. */
    boolean hasRunSince(Instant time, Instant now) {
        return timings().anyMatch(run -> run.sinceEnd().abs().compareTo(Duration.between(time, now)) <= 0);
    }

    /** Returns the times of the finished runs, the latest first. */
    Stream<JobRun.Timing> timings() {
        return history.runs().stream().map(JobRun::timing);
    }
}

package io.locker.ui.jobs;

import io.locker.api.FencingToken;
import java.time.Duration;
import java.time.Instant;

/**
 * One finished run of a job.
 *
 * @param holder the host and process id of {@code locker run}
 * @param token the token of its grant
 * @param exitCode the exit code of {@code locker run}
 * @param timing when the command ran
 */
public record JobRun(String holder, FencingToken token, int exitCode, Timing timing) {

    /**
     * The start time, age and duration of a run.
     *
     * @param startedAt the start, by the wall clock of the host that ran it
     * @param age the time since the start, by the backend's clock if it has one
     * @param duration how long the command ran
     */
    public record Timing(Instant startedAt, Duration age, Duration duration) {
        /**
         * Returns the time since the command ended.
         *
         * @return the time; negative if the backend has no clock and the host's clock was ahead
         */
        public Duration sinceEnd() {
            return age.minus(duration);
        }
    }

    /**
     * Returns whether the run succeeded.
     *
     * @return true if its exit code is 0
     */
    public boolean succeeded() {
        return exitCode == 0;
    }

    /** Returns a copy of this run with the given age. */
    public JobRun withAge(Duration age) {
        return new JobRun(holder, token, exitCode, new Timing(timing.startedAt(), age, timing.duration()));
    }
}

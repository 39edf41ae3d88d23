package io.locker.jobs.history;

import io.locker.api.FencingToken;
import io.locker.api.JobInfo;
import io.locker.api.JobState;
import io.locker.api.Liveness;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * A run of a job that has started, and has not recorded its end.
 *
 * @param holder the name of the client that runs it
 * @param startedAt the start, by the wall clock of the host that runs it
 * @param age the time since the start, by the backend's clock if it has one
 * @param liveness what the backend knows about the run's session; not stored, and set by {@link JobReader}
 */
public record JobStart(String holder, FencingToken token, Instant startedAt, Duration age, Liveness liveness) {
    /** The exit code that a shell reports for a killed process. */
    private static final int KILLED = 137;

    public JobStart withAge(Duration otherAge) {
        return new JobStart(holder, token, startedAt, otherAge, liveness);
    }

    JobStart withLiveness(Liveness otherLiveness) {
        return new JobStart(holder, token, startedAt, age, otherLiveness);
    }

    JobInfo.Run info() {
        return new JobInfo.Run(holder, token, JobState.RUNNING, startedAt, age, Duration.ZERO, Optional.empty());
    }

    JobRun died() {
        return new JobRun(holder, token, KILLED, new JobRun.Timing(startedAt, age, Duration.ZERO), JobRun.Ending.DIED);
    }
}

package io.locker.api;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * A snapshot of the state and the history of a {@link DistributedJob}.
 *
 * @param name the name of the job
 * @param state the state of the job
 * @param runs the runs in progress, followed by the latest finished runs and the last success; the newest first
 */
public record JobInfo(LockName name, JobState state, List<Run> runs) {

    /**
     * Creates a snapshot with a copy of the list.
     *
     * @param name the name of the job
     * @param state the state of the job
     * @param runs the runs, the newest first
     */
    public JobInfo {
        Objects.requireNonNull(name, "name");
        Objects.requireNonNull(state, "state");
        runs = List.copyOf(Objects.requireNonNull(runs, "runs"));
    }

    /** {@return the most recent successful run, or empty if none is recorded} */
    public Optional<Run> lastSuccess() {
        return runs.stream().filter(run -> run.state() == JobState.SUCCEEDED).findFirst();
    }

    /**
     * One run of a job.
     *
     * @param holder the name of the client that ran it
     * @param token the token of its hold
     * @param state {@code RUNNING}, {@code SUCCEEDED}, {@code FAILED} or {@code DIED}
     * @param startedAt the start, by the wall clock of the machine that ran it
     * @param age the time since the start, by the backend's clock if it has one
     * @param duration how long the run took; zero if it is running or has died
     * @param failure for a failed run, the class name of its exception, or a text such as {@code exit code 3}
     */
    public record Run(
            String holder,
            FencingToken token,
            JobState state,
            Instant startedAt,
            Duration age,
            Duration duration,
            Optional<String> failure) {}
}

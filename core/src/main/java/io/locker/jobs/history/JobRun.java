package io.locker.jobs.history;

import io.locker.api.FencingToken;
import io.locker.api.JobInfo;
import io.locker.api.JobState;
import java.time.Duration;
import java.time.Instant;
import java.util.Locale;
import java.util.Optional;

/**
 * One finished run of a job.
 *
 * @param holder the name of the client that ran it
 * @param token the token of its grant; that of the history's lock if the run never had the job's lock
 * @param exitCode 0 only for a success, because scripts judge a run by this number alone
 * @param exception the class name of the exception that failed a Java job
 */
public record JobRun(
        String holder, FencingToken token, int exitCode, Timing timing, Ending ending, Optional<String> exception) {

    /** How a run ended. */
    public enum Ending {
        /** The command exited by itself, and the exit code is that of {@code locker run}; or Java code ended. */
        EXITED,
        /** The command could not be started. */
        NOT_STARTED,
        /** The command was told to stop, by a signal or because the lock was lost. */
        STOPPED,
        /** The run lost its lock without recording an end. Its duration is unknown, and counts as zero. */
        DIED;

        /** Returns the name for stored values and JSON, such as {@code not-started}. */
        public String label() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    /**
     * The start time, age and duration of a run.
     *
     * @param startedAt the start, by the wall clock of the host that ran it
     * @param age the time since the start, by the backend's clock if it has one
     */
    public record Timing(Instant startedAt, Duration age, Duration duration) {
        /** Returns the time since the end, which is negative if it comes from a host's clock that was ahead. */
        public Duration sinceEnd() {
            return age.minus(duration);
        }
    }

    public JobRun(String holder, FencingToken token, int exitCode, Timing timing, Ending ending) {
        this(holder, token, exitCode, timing, ending, Optional.empty());
    }

    /** Creates a run whose command exited by itself. */
    public JobRun(String holder, FencingToken token, int exitCode, Timing timing) {
        this(holder, token, exitCode, timing, Ending.EXITED);
    }

    public boolean succeeded() {
        return exitCode == 0;
    }

    /** Returns the class name of the exception, or a text such as {@code exit code 3}. */
    public String outcome() {
        return exception.orElse("exit code " + exitCode);
    }

    JobState state() {
        if (succeeded()) {
            return JobState.SUCCEEDED;
        }
        return ending == Ending.DIED ? JobState.DIED : JobState.FAILED;
    }

    JobInfo.Run info() {
        Optional<String> failure = state() == JobState.FAILED ? Optional.of(outcome()) : Optional.empty();
        return new JobInfo.Run(holder, token, state(), timing.startedAt(), timing.age(), timing.duration(), failure);
    }

    /** Returns the result for people, such as {@code failed with exit code 3}. */
    public String result() {
        return switch (ending) {
            case EXITED -> succeeded() ? "succeeded" : "failed with " + outcome();
            case NOT_STARTED -> "failed to start with exit code " + exitCode;
            case STOPPED -> "failed with exit code " + exitCode + " (told to stop)";
            case DIED -> "died";
        };
    }

    /** Returns where a client runs, for people. The name of a Spring application already ends in "on HOST". */
    public static String place(String client) {
        return (client.contains(" on ") ? "in " : "on ") + client;
    }

    public JobRun withAge(Duration age) {
        return new JobRun(
                holder, token, exitCode, new Timing(timing.startedAt(), age, timing.duration()), ending, exception);
    }

    /** Shared grants can have equal tokens, so the holder is part of a run's identity. */
    public boolean isRunOf(String otherHolder, FencingToken otherToken) {
        return holder.equals(otherHolder) && token.value() == otherToken.value();
    }
}

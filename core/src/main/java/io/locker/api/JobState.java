package io.locker.api;

import java.util.Locale;

/** The state of a job. If several apply, the job has the first one, so a new run does not hide the last failure. */
public enum JobState {
    /** The last run lost its lock without recording an end: it was killed, or its machine failed. */
    DIED,
    /** The last run threw an exception, or its command failed, could not start or was told to stop. */
    FAILED,
    /** The job has not run within its schedule, or its current run seems to hang. */
    OVERDUE,
    /** A run has started and holds the job's lock. */
    RUNNING,
    /** The last run succeeded. */
    SUCCEEDED,
    /** No run is recorded. */
    UNKNOWN;

    /** {@return whether an operator should look at the job} */
    public boolean needsAttention() {
        return this != RUNNING && this != SUCCEEDED;
    }

    /** {@return the name for people and JSON, such as {@code overdue}} */
    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }
}

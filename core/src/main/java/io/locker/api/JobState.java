package io.locker.api;

import java.util.Locale;

/**
 * The state of a job. If several apply, the job has the one that is declared first, so a new run does not hide the last
 * failure.
 *
 * <h2>When a job is overdue</h2>
 *
 * <p><b>A scheduled job is overdue if a run has not started within a grace period after it was due.</b> The attribute
 * {@code overdueAfter} of {@code @LockedJob} sets the grace period. A job does not become overdue while a starting
 * instance waits for an initial delay of up to a week. If the application keeps crashing before that delay is over, the
 * job does become overdue.
 *
 * <p><b>A job with a period is overdue if no run has finished for two periods</b>, or for the time that {@code locker
 * run --overdue-after} has set. A period under 100 ms does not make a job overdue.
 *
 * <p><b>A job is also overdue if its run hangs.</b> A run hangs once it has lasted longer than all three of these
 * times: a minute, twice the duration of the longest successful run on record, and the following limit.
 *
 * <ul>
 *   <li>For a job with a period, the limit is {@code --overdue-after} if that is set, and otherwise two periods.
 *   <li>For a scheduled job without a successful run on record, it is the time until the next run is due, plus the
 *       grace period.
 *   <li>For any other scheduled job, it is {@code overdueAfter} if that is set. Otherwise it is twice the time between
 *       two runs, but at least that time plus a minute, and at most an hour.
 * </ul>
 */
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

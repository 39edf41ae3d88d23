package io.locker.cli.run;

import io.locker.api.LockMode;
import io.locker.api.LockName;
import io.locker.jobs.history.JobSchedule;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What {@code locker run} was asked to do.
 *
 * @param place where the lock lives; null for the default
 * @param command the command and its arguments; not empty
 */
record RunOptions(@Nullable String place, LockName name, Claim claim, ChildOptions care, List<String> command) {

    RunOptions {
        command = List.copyOf(command);
    }

    /**
     * How to take the lock.
     *
     * @param longestWait how long to wait; null for as long as it takes
     * @param lease how long the hold outlives this process
     * @param holdAtLeast how long the lock stays taken at least; zero to release at the command's end
     * @param oncePer a success younger than this is not repeated; null to run always
     */
    record Claim(
            Share share,
            @Nullable Duration longestWait,
            Duration lease,
            Duration holdAtLeast,
            @Nullable Duration oncePer) {}

    /**
     * How much of a lock.
     *
     * @param mode the mode, for a lock
     * @param permits how many permits, for a semaphore; 0 for a lock
     * @param limit how many permits the semaphore has; 0 for a lock
     */
    record Share(LockMode mode, int permits, int limit) {
        static final Share EXCLUSIVE = new Share(LockMode.EXCLUSIVE, 0, 0);
        static final Share SHARED = new Share(LockMode.SHARED, 0, 0);

        boolean isSemaphore() {
            return limit > 0;
        }
    }

    /**
     * How to treat the command.
     *
     * @param killAfter how long after TERM comes KILL
     * @param dieWithParent whether the system ends the command when this process is killed
     * @param conflictExitCode the exit code when the lock is busy
     * @param quiet whether to say nothing that is not a fault
     */
    record ChildOptions(
            Duration killAfter,
            DieWithParent dieWithParent,
            int conflictExitCode,
            boolean quiet,
            Visibility visibility) {}

    /**
     * What other clients can see of a run.
     *
     * @param purpose the purpose of the claim; null for the name of the command
     * @param history whether the run is recorded
     * @param schedule how often the job is expected to run; null if the options do not say
     */
    record Visibility(
            @Nullable String purpose,
            History history,
            @Nullable JobSchedule schedule) {}

    /** Whether a run is recorded in the history of its job. */
    enum History {
        /** The run is not recorded. */
        OFF,
        /** The default with {@code --once-per}. A user who may only use the job's own lock gets no warning. */
        IF_PERMITTED,
        /** The run is recorded, and any failure to do so is reported. */
        ON
    }

    /** Whether the system ends the command when this process is killed. */
    enum DieWithParent {
        /** Where it can be done. */
        IF_POSSIBLE,
        /** Or else the command is not run. */
        ALWAYS,
        /** Not even where it can be done. */
        NEVER
    }
}

package io.locker.cli.run;

import io.locker.Locker;
import io.locker.api.FencingToken;
import io.locker.api.LockException;
import io.locker.api.NotPermittedException;
import io.locker.cli.run.RunOptions.History;
import io.locker.cli.support.CliLockerFactory;
import io.locker.cli.support.CommandException;
import io.locker.cli.support.Terminal;
import io.locker.jobs.LockJob;
import io.locker.jobs.history.JobRun.Ending;
import io.locker.jobs.history.JobSchedule;
import io.locker.jobs.history.RecordedRun;
import java.util.Optional;

/**
 * Records one run in the history of its job, if the options ask for that. A failure to record neither stops the run nor
 * changes its exit code.
 */
final class RunRecorder {
    private final LockJob job;
    private final RunOptions options;
    private final History history;
    private final Optional<JobSchedule> schedule;
    private final RecordedRun run;

    /** A change to the history. */
    private interface Update {
        void apply() throws InterruptedException;
    }

    RunRecorder(Locker locker, RunOptions options) {
        job = LockJob.of(locker.job(options.name().value()));
        this.options = options;
        history = options.care().visibility().history();
        schedule = Optional.ofNullable(options.care().visibility().schedule());
        run = job.newRun(() -> schedule);
    }

    /** Records a run that failed before it had a client. Connects only once, and does not take the job's lock. */
    static void recordNotStarted(RunOptions options, int exitCode) throws InterruptedException {
        if (options.care().visibility().history() == History.OFF) {
            return;
        }
        try (Locker locker =
                CliLockerFactory.open(options.place(), options.claim().lease())) {
            new RunRecorder(locker, options).notStarted(exitCode);
        } catch (LockException | CommandException e) {
            warn(options, e);
        }
    }

    /** Fails if the run is to be recorded, and the backend cannot store a history. */
    void requireSupport() {
        if (history != History.OFF && !job.isSupported()) {
            throw new NotPermittedException("--history needs a backend that can store a value with a lock.", null);
        }
    }

    /** Records a run that failed before it asked for the job's lock. */
    void notStarted(int exitCode) throws InterruptedException {
        ended(Ending.NOT_STARTED, exitCode);
    }

    /** Records the schedule of a run that {@code --once-per} has skipped. */
    void skipped() throws InterruptedException {
        if (schedule.isPresent()) {
            attempt(() -> job.history().updateSchedule(schedule.get()));
        }
    }

    /** Records the start. The caller holds the job's lock with the given token. */
    void started(FencingToken token) throws InterruptedException {
        attempt(() -> run.recordStart(token))
                .filter(failure -> !(failure instanceof NotPermittedException)) // the end reports a refusal
                .ifPresent(failure -> warn(options, failure));
    }

    /** Notes the duration of the command. */
    void commandExited() {
        run.workEnded();
    }

    /** Records the end, and returns false if that failed and is worth another attempt. Prints nothing if so. */
    boolean tryToRecordEnd(Ending ending, int exitCode) throws InterruptedException {
        Optional<LockException> failure = attempt(end(ending, exitCode));
        failure.filter(NotPermittedException.class::isInstance).ifPresent(refusal -> warn(options, refusal));
        return failure.isEmpty() || failure.get() instanceof NotPermittedException;
    }

    /** Records the end, in place of any end that this run has recorded before. */
    void ended(Ending ending, int exitCode) throws InterruptedException {
        attempt(end(ending, exitCode)).ifPresent(failure -> warn(options, failure));
    }

    private Update end(Ending ending, int exitCode) {
        return () -> run.recordEnd(ending, exitCode, Optional.empty());
    }

    private Optional<LockException> attempt(Update update) throws InterruptedException {
        try {
            if (history != History.OFF) {
                update.apply();
            }
            return Optional.empty();
        } catch (LockException e) {
            return Optional.of(e);
        }
    }

    private static void warn(RunOptions options, RuntimeException failure) {
        if (!(failure instanceof NotPermittedException)
                || options.care().visibility().history() == History.ON) {
            Terminal.say("Cannot record the run in the job's history. name=" + options.name() + " reason="
                    + failure.getMessage());
        }
    }
}

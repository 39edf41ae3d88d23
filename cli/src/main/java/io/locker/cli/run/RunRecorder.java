package io.locker.cli.run;

import io.locker.Locker;
import io.locker.api.FencingToken;
import io.locker.api.LockException;
import io.locker.api.NotPermittedException;
import io.locker.cli.jobs.JobHistoryStore;
import io.locker.cli.run.RunOptions.History;
import io.locker.cli.support.CliLockerFactory;
import io.locker.cli.support.Terminal;
import io.locker.spi.Capability;
import io.locker.ui.jobs.JobRun;
import java.time.Duration;
import java.time.Instant;

/** Adds a finished run to the history of its job. A failure to do so does not change the run's exit code. */
final class RunRecorder {
    private final Locker locker;
    private final RunOptions options;

    /** Fails before the command starts if the backend cannot store a history. */
    RunRecorder(Locker locker, RunOptions options) {
        if (!locker.capabilities().has(Capability.STORE_TIME)
                && !locker.capabilities().has(Capability.FIFO)) {
            throw new NotPermittedException("--history needs a backend that can store a value with a lock.", null);
        }
        this.locker = locker;
        this.options = options;
    }

    /** Records a run whose command started at the given {@link System#nanoTime()}. */
    void record(FencingToken token, long startedAt, Duration took, int exitCode) throws InterruptedException {
        Duration age = Duration.ofNanos(System.nanoTime() - startedAt);
        JobRun run = new JobRun(
                CliLockerFactory.holder(),
                token,
                exitCode,
                new JobRun.Timing(Instant.now().minus(age), age, took));
        Duration period = options.claim().oncePer();
        try {
            new JobHistoryStore(locker).add(options.name(), run, period == null ? Duration.ZERO : period);
        } catch (LockException e) {
            if (!(e instanceof NotPermittedException)
                    || options.care().visibility().history() == History.ON) {
                Terminal.say("Cannot record the run in the job's history. name=" + options.name() + " reason="
                        + e.getMessage());
            }
        }
    }
}

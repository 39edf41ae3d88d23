package io.locker.cli.run;

import io.locker.Locker;
import io.locker.api.Hold;
import io.locker.api.JobScheduleInfo;
import io.locker.api.LockLostException;
import io.locker.api.NotPermittedException;
import io.locker.cli.run.RunEvent.Signalled;
import io.locker.cli.support.CliLockerFactory;
import io.locker.cli.support.CommandException;
import io.locker.cli.support.Durations;
import io.locker.cli.support.ExitCode;
import io.locker.cli.support.SafeText;
import io.locker.cli.support.Terminal;
import io.locker.cli.support.WaitAndRetryPolicy;
import io.locker.jobs.LockJob;
import io.locker.jobs.OncePer;
import io.locker.jobs.history.JobRun.Ending;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.jspecify.annotations.Nullable;

/**
 * The {@code locker run} command, which acquires a lock, runs a command under it, and exits with that command's exit
 * code.
 *
 * <p>If the command calls {@code locker run} for the same lock, and would have to wait for the outer run, the inner run
 * exits with 75 instead. That does not hold for {@code --permits}: an inner run waits even for the permits of its outer
 * run.
 */
public final class RunCommand {
    private final long requestedAt = System.nanoTime();
    private final RunOptions options;
    private final BlockingQueue<RunEvent> events = new LinkedBlockingQueue<>();

    private RunCommand(RunOptions options) {
        this.options = options;
    }

    /**
     * Runs a command under a lock, given the words after {@code run}, and returns the exit code.
     *
     * @throws CommandException if the run ends before the command is started; the message gives the reason
     * @throws InterruptedException if the thread was interrupted
     */
    public static int run(List<String> words) throws InterruptedException {
        return new RunCommand(RunParser.parse(words)).run();
    }

    private int run() throws InterruptedException {
        requireAddressIfShared();
        RunWarnings.checkCommandLine(options);
        Executables executables = new Executables();
        try {
            executables.check(options.command().getFirst());
        } catch (CommandException cannotStart) {
            RunRecorder.recordNotStarted(options, cannotStart.exitCode());
            throw cannotStart;
        }
        ClassPreloader<List<String>> preloader =
                ClassPreloader.after(() -> ChildCommandBuilder.prepare(options, executables));
        SignalListener signals = SignalListener.startListening(events);
        WaitAndRetryPolicy retryDeadline = new WaitAndRetryPolicy(
                options.claim().longestWait(), options.care().quiet());
        try (Locker locker = retryDeadline.openUntilDeadline(
                () -> CliLockerFactory.open(options.place(), options.claim().lease()),
                end -> SignalListener.pauseUntil(end, events))) {
            return runWith(locker, preloader, retryDeadline, signals);
        }
    }

    /**
     * These runs are meant to exclude other users or machines, which the default store does not. They often lack their
     * address by accident, because neither cron nor {@code sudo} passes {@code LOCKER_AT} on.
     */
    private void requireAddressIfShared() {
        if (CliLockerFactory.hasAddress(options.place())) {
            return;
        }
        String advice = "; name a shared backend with --at, or write --at file: for this user's own store. name="
                + options.name();
        if (options.claim().oncePer() != null) {
            throw CommandException.usage(
                    "--once-per needs an address, because the default store excludes no other machine" + advice);
        }
        if (options.name().value().startsWith("/")) {
            throw CommandException.usage("A name that is an absolute path needs an address, because it locks no file,"
                    + " and the default store excludes no other user" + advice);
        }
    }

    private int runWith(
            Locker locker,
            ClassPreloader<List<String>> preloader,
            WaitAndRetryPolicy retryDeadline,
            SignalListener signals)
            throws InterruptedException {
        RunRecorder recorder = new RunRecorder(locker, options);
        List<String> command;
        try {
            command = preloader.prepared();
        } catch (CommandException cannotStart) {
            recorder.notStarted(cannotStart.exitCode());
            throw cannotStart;
        }
        LockOrSemaphore target = new LockOrSemaphore(locker, options);
        Duration period = options.claim().oncePer();
        OncePer once = period == null ? null : oncePer(locker, period);
        recorder.requireSupport();
        try (Hold hold = new LockAcquirer(target, options, events, retryDeadline).take(signals)) {
            if (once == null) {
                RunWarnings.checkPause(locker, options);
            }
            if (once == null || !(isDone(hold, once) || isPaused(locker))) {
                return runUnder(hold, command, once, recorder);
            }
        }
        recorder.skipped();
        return ExitCode.OK;
    }

    private OncePer oncePer(Locker locker, Duration period) {
        LockJob job = LockJob.of(locker.job(options.name().value()));
        if (!job.isSupported()) {
            throw new NotPermittedException("--once-per needs a backend that can store a value with a lock.", null);
        }
        return job.oncePer(period, requestedAt);
    }

    /** Returns the exit code, which reports a success unless the lock was lost first. */
    private static int recordSuccess(OncePer once, Hold hold, long startedAt) {
        try {
            once.recordSuccess(hold, startedAt)
                    .ifPresent(
                            failure -> Terminal.say("Cannot record the command's success, so it may run again. reason="
                                    + failure.getMessage()));
            return ExitCode.OK;
        } catch (LockLostException e) {
            Terminal.say("The lock was lost before the success was recorded. "
                    + e.loss().explain());
            return ExitCode.LOCK_LOST;
        }
    }

    private boolean isDone(Hold hold, OncePer once) {
        Optional<Duration> age = once.coveringSuccess(hold);
        if (age.isPresent() && !options.care().quiet()) {
            Terminal.say("Not run: the command has already succeeded within this period. name=" + options.name()
                    + " --once-per="
                    + Durations.describe(once.period()) + " startedBefore="
                    + Durations.describe(TerminationSchedule.greatest(age.get(), Duration.ZERO)));
        }
        return age.isPresent();
    }

    private boolean isPaused(Locker locker) {
        Optional<JobScheduleInfo.Pause> pause =
                LockJob.of(locker.job(options.name().value())).currentPause();
        if (pause.isPresent() && !options.care().quiet()) {
            Terminal.say("Not run: the job is paused until locker jobs --resume. name=" + options.name() + " by="
                    + SafeText.of(pause.get().by()) + " at=" + pause.get().at());
        }
        return pause.isPresent();
    }

    private int runUnder(Hold hold, List<String> command, @Nullable OncePer once, RunRecorder recorder)
            throws InterruptedException {
        ChildSupervisor run = new ChildSupervisor(hold, options, events);
        recorder.started(hold.token());
        if (events.poll() instanceof Signalled signal) {
            recorder.ended(Ending.STOPPED, ExitCode.ofSignal(signal.number()));
            return ExitCode.ofSignal(signal.number());
        }
        long startedAt = System.nanoTime();
        int code;
        try {
            code = run.run(
                    command,
                    new GrantEnvironment(hold.name().value(), hold.token().toString(), hold.session()));
        } catch (CommandException cannotStart) {
            recorder.ended(Ending.NOT_STARTED, cannotStart.exitCode());
            throw cannotStart;
        }
        recorder.commandExited();
        OptionalInt stop = run.stopSignal();
        if (code == ExitCode.OK && stop.isEmpty() && once != null) {
            code = recordSuccess(once, hold, startedAt);
        }
        Ending ending = stop.isPresent() || run.stoppedForLoss() ? Ending.STOPPED : Ending.EXITED;
        // Supervisors rely on the exit code of a command that stops cleanly, but a history's 0 means success.
        int recorded = code == ExitCode.OK && stop.isPresent() ? ExitCode.ofSignal(stop.getAsInt()) : code;
        boolean isRecorded = code != ExitCode.LOCK_LOST && recorder.tryToRecordEnd(ending, recorded);
        int result = run.release(code);
        if (!isRecorded || result != code) {
            recorder.ended(ending, result == code ? recorded : result);
        }
        return result;
    }
}

package io.locker.cli.run;

import io.locker.Locker;
import io.locker.api.Hold;
import io.locker.cli.run.RunEvent.Signalled;
import io.locker.cli.run.RunOptions.History;
import io.locker.cli.support.CliLockerFactory;
import io.locker.cli.support.CommandException;
import io.locker.cli.support.Durations;
import io.locker.cli.support.ExitCode;
import io.locker.cli.support.Terminal;
import io.locker.cli.support.WaitAndRetryPolicy;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.jspecify.annotations.Nullable;

/**
 * The {@code locker run} command, which acquires a lock, runs a command under it, and exits with that command's exit
 * code.
 */
public final class RunCommand {
    private final long requestedAt = System.nanoTime();
    private final RunOptions options;
    private final BlockingQueue<RunEvent> events = new LinkedBlockingQueue<>();

    private RunCommand(RunOptions options) {
        this.options = options;
    }

    /**
     * Runs a command under a lock. To be called by the main thread.
     *
     * @param words the arguments that follow {@code run} on the command line
     * @return the exit code
     * @throws CommandException if the run ends before the command is started; the message gives the reason
     * @throws InterruptedException if the thread was interrupted
     */
    public static int run(List<String> words) throws InterruptedException {
        return new RunCommand(RunParser.parse(words)).run();
    }

    private int run() throws InterruptedException {
        Executables executables = new Executables();
        executables.check(options.command().get(0));
        ClassPreloader<List<String>> preloader =
                ClassPreloader.after(() -> ChildCommandBuilder.prepare(options, executables));
        SignalListener signals = SignalListener.startListening(events);
        WaitAndRetryPolicy retryDeadline = new WaitAndRetryPolicy(
                options.claim().longestWait(), options.care().quiet());
        try (Locker locker = retryDeadline.retryUntilDeadline(
                () -> CliLockerFactory.open(options.place(), options.claim().lease()),
                end -> SignalListener.pauseUntil(end, events))) {
            List<String> command = preloader.prepared();
            LockOrSemaphore target = new LockOrSemaphore(locker, options);
            Duration period = options.claim().oncePer();
            OncePer once = period == null ? null : new OncePer(period, requestedAt, locker.capabilities(), target);
            RunRecorder recorder =
                    options.care().visibility().history() == History.OFF ? null : new RunRecorder(locker, options);
            try (Hold hold = new LockAcquirer(target, options, events, retryDeadline).take(signals)) {
                return once != null && isDone(hold, once) ? ExitCode.OK : runUnder(hold, command, once, recorder);
            }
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

    private int runUnder(Hold hold, List<String> command, @Nullable OncePer once, @Nullable RunRecorder recorder)
            throws InterruptedException {
        GrantEnvironment mark =
                new GrantEnvironment(hold.name().value(), hold.token().toString(), hold.session());
        if (events.poll() instanceof Signalled signal) {
            return ExitCode.ofSignal(signal.number());
        }
        ChildSupervisor run = new ChildSupervisor(hold, options, events);
        long startedAt = System.nanoTime();
        int code = run.run(command, mark);
        Duration took = Duration.ofNanos(System.nanoTime() - startedAt);
        int result = run.release(code == ExitCode.OK && once != null ? once.recordSuccess(hold, startedAt) : code);
        if (recorder != null) {
            recorder.record(hold.token(), startedAt, took, result);
        }
        return result;
    }
}

package io.locker.cli.run;

import io.locker.Locker;
import io.locker.api.Hold;
import io.locker.api.NotPermittedException;
import io.locker.cli.run.RunEvent.Signalled;
import io.locker.cli.support.CliLockerFactory;
import io.locker.cli.support.CommandException;
import io.locker.cli.support.Durations;
import io.locker.cli.support.ExitCode;
import io.locker.cli.support.Terminal;
import io.locker.cli.support.WaitAndRetryPolicy;
import io.locker.spi.Capability;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.jspecify.annotations.Nullable;

/** {@code locker run}: takes a lock, runs a command under it, and ends with the command's exit code. */
public final class RunCommand {
    private final RunOptions options;
    private final BlockingQueue<RunEvent> events = new LinkedBlockingQueue<>();

    private RunCommand(RunOptions options) {
        this.options = options;
    }

    /**
     * Runs a command under a lock. To be called by the main thread.
     *
     * @param words what follows {@code run} on the command line
     * @return the exit code
     * @throws CommandException if it ended before the command was started; says why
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
            // On a log without a time, jobs rely on running all the same, with a warning.
            if (options.claim().oncePer() != null
                    && !locker.capabilities().has(Capability.STORE_TIME)
                    && !locker.capabilities().has(Capability.ATOMIC_MULTI)) {
                throw new NotPermittedException("--once-per needs a backend that has a time of its own.", null);
            }
            List<String> command = preloader.prepared();
            LockOrSemaphore target = new LockOrSemaphore(locker, options);
            try (Hold hold = new LockAcquirer(target, options, events, retryDeadline).take(signals)) {
                return isDone(hold) ? ExitCode.OK : runUnder(hold, command);
            }
        }
    }

    private boolean isDone(Hold hold) {
        Duration period = options.claim().oncePer();
        if (period == null) {
            return false;
        }
        Optional<Duration> age = OncePerRecord.age(hold.attached());
        if (age.isEmpty() || age.get().compareTo(period) >= 0) {
            return false;
        }
        if (!options.care().quiet()) {
            Terminal.say("Not run: the command has succeeded within this time. name=" + options.name() + " --once-per="
                    + Durations.describe(period) + " startedBefore=" + Durations.describe(age.get()));
        }
        return true;
    }

    private int runUnder(Hold hold, List<String> command) throws InterruptedException {
        GrantEnvironment mark =
                new GrantEnvironment(hold.name().value(), hold.token().toString(), hold.session());
        if (events.poll() instanceof Signalled signal) {
            return ExitCode.ofSignal(signal.number());
        }
        ChildSupervisor run = new ChildSupervisor(hold, options, events);
        return run.release(recorded(run, run.run(command, mark)));
    }

    private int recorded(ChildSupervisor run, int code) {
        @Nullable Duration period = options.claim().oncePer();
        return code == ExitCode.OK && period != null ? run.recordSuccess(period) : code;
    }
}

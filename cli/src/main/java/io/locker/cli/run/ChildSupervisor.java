package io.locker.cli.run;

import io.locker.api.Hold;
import io.locker.api.Loss;
import io.locker.api.OutcomeUnknownException;
import io.locker.api.Release;
import io.locker.cli.run.RunEvent.Ended;
import io.locker.cli.run.RunEvent.InDanger;
import io.locker.cli.run.RunEvent.Lost;
import io.locker.cli.run.RunEvent.Signalled;
import io.locker.cli.run.RunOptions.DieWithParent;
import io.locker.cli.run.RunOptions.History;
import io.locker.cli.support.CommandException;
import io.locker.cli.support.Durations;
import io.locker.cli.support.ExitCode;
import io.locker.cli.support.Terminal;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * The command while it runs under the lock: signals are passed on to it, and it is ended before the lease is.
 *
 * <p>When the lease cannot be renewed there is a moment, known beforehand, at which the lock may pass to somebody else.
 * TERM comes so early that the command has the time it was promised before that moment, but not before half of the
 * lease is left; KILL comes before that moment in any case. When the lock is lost without warning, the command is told
 * at once, and has the promised time.
 */
final class ChildSupervisor {
    /** How long a command must have run before QUIT is listened for. */
    private static final long QUIT_DELAY_MILLIS = 200;

    /** The longest wait for a signal that has reached the rest of the job. */
    private static final long UNHEARD_SIGNAL_MILLIS = 2_000;

    private static final int SIGNALLED = 128;
    private static final int LAST_SIGNAL = 64;
    /** The signals that end a command without a handler, by number. */
    private static final Map<Integer, String> ENDING = Map.of(1, "HUP", 2, "INT", 3, "QUIT", 15, "TERM");

    private final Hold hold;
    private final BlockingQueue<RunEvent> events;
    private final Duration killAfter;
    private final DieWithParent dieWithParent;
    private final TerminationSchedule times;
    private final boolean resultIsRecorded;
    private int stopSignal;
    private boolean stoppedForLoss;

    ChildSupervisor(Hold hold, RunOptions options, BlockingQueue<RunEvent> events) {
        this.hold = hold;
        this.events = events;
        this.killAfter = options.care().killAfter();
        this.dieWithParent = options.care().dieWithParent();
        this.times = new TerminationSchedule(options.claim().lease(), killAfter);
        resultIsRecorded =
                options.claim().oncePer() != null || options.care().visibility().history() != History.OFF;
    }

    /**
     * Runs the command to its end, and returns its exit code, or the code for a lost lock.
     *
     * @throws CommandException if the command was not started
     * @throws InterruptedException if interrupted; the command was ended
     */
    int run(List<String> command, GrantEnvironment mark) throws InterruptedException {
        if (!hold.isValid()) {
            throw new CommandException(
                    ExitCode.LOCK_LOST, "The lock was lost before the command started. name=" + hold.name());
        }
        CompletableFuture<Void> _ = hold.lost().thenAccept(loss -> events.add(new Lost(loss)));
        hold.onDanger(times.danger(), () -> events.add(new InDanger()));
        try (Watchdog watchdog = Watchdog.start(dieWithParent, mark.session(), times.graceWithin(times.danger()))) {
            ChildProcess child = ChildProcess.start(command, mark, events);
            watchdog.watch(child.pid());
            return supervise(child, watchdog);
        }
    }

    private int supervise(ChildProcess child, Watchdog watchdog) throws InterruptedException {
        boolean attended = false;
        try (GroupSignalDetector witness = GroupSignalDetector.start()) {
            int code = attend(child, witness, watchdog);
            attended = true;
            return code;
        } finally {
            if (!attended) {
                new ProcessTreeTerminator(child.tree()).end(killAfter);
            }
        }
    }

    private int attend(ChildProcess child, GroupSignalDetector witness, Watchdog watchdog) throws InterruptedException {
        RunEvent next = events.poll(QUIT_DELAY_MILLIS, TimeUnit.MILLISECONDS);
        if (next == null) {
            QuitSignalListener.begin(events);
            next = events.take();
        }
        while (true) {
            if (next instanceof Ended ended) {
                return ended(child, witness, ended.exitCode());
            }
            switch (next) {
                case Lost lost -> {
                    watchdog.hurry();
                    return lost(child, lost.loss());
                }
                case InDanger _
                when isInDanger() -> {
                    watchdog.hurry();
                    return inDanger(child);
                }
                case Signalled signal -> {
                    noteIfStopping(signal);
                    pass(child, witness, signal);
                }
                case InDanger _,
                        RunEvent.Granted _,
                        RunEvent.NotGranted _,
                        RunEvent.Seen _,
                        RunEvent.SessionsChecked _,
                        RunEvent.Retrying _ -> {}
                case Ended _ -> throw new AssertionError(next);
            }
            next = events.take();
        }
    }

    private void noteIfStopping(Signalled signal) {
        if (stopSignal == 0 && ChildProcess.ENDING.contains(signal.name())) {
            stopSignal = signal.number();
        }
    }

    /** Returns the number of the first signal that told the command to stop, if there was one. */
    OptionalInt stopSignal() {
        return stopSignal == 0 ? OptionalInt.empty() : OptionalInt.of(stopSignal);
    }

    /** Returns whether the command was stopped because the lock was lost, or was about to be. */
    boolean stoppedForLoss() {
        return stoppedForLoss;
    }

    /** A command that handles a signal to the whole job can exit before this process has heard that signal. */
    private void noteUnheardSignal(GroupSignalDetector witness) throws InterruptedException {
        boolean expected = witness.hasBeenSignalled();
        RunEvent next = events.poll(expected ? UNHEARD_SIGNAL_MILLIS : 0, TimeUnit.MILLISECONDS);
        for (; next != null; next = events.poll()) {
            if (next instanceof Signalled signal) {
                noteIfStopping(signal);
            }
        }
    }

    /** The command gets each signal once: from here only if it went to this process alone. */
    private static void pass(ChildProcess child, GroupSignalDetector witness, Signalled signal)
            throws InterruptedException {
        if (child.isInOurGroup() && witness.wasSentToGroup(signal)) {
            child.noteReceived(signal);
        } else {
            child.pass(signal);
        }
    }

    /** False if a renewal has arrived after all, or if the lease is over, whose loss is an event of its own. */
    private boolean isInDanger() {
        return hold.isValid() && hold.remaining().compareTo(times.danger()) <= 0;
    }

    private int ended(ChildProcess child, GroupSignalDetector witness, int code) throws InterruptedException {
        int number = code - SIGNALLED;
        String name = ENDING.get(number);
        if (!child.wasToldToEnd() && name != null) {
            // A signal to everybody may have ended the command before it was heard here.
            Signalled signal = new Signalled(name, number, System.nanoTime());
            if (witness.wasSentToGroup(signal)) {
                child.noteReceived(signal);
            }
        }
        if (resultIsRecorded && stopSignal == 0) {
            noteUnheardSignal(witness);
        }
        // A script that is killed leaves the program that it was running, and that must not work without the lock.
        if (child.wasToldToEnd() || (number > 0 && number <= LAST_SIGNAL)) {
            child.endRest(killAfter);
        }
        return code;
    }

    private int lost(ChildProcess child, Loss loss) throws InterruptedException {
        stoppedForLoss = true;
        Terminal.say("The lock was lost; stopping the command. " + loss.explain());
        new ProcessTreeTerminator(child.tree()).end(killAfter);
        return ExitCode.LOCK_LOST;
    }

    private int inDanger(ChildProcess child) throws InterruptedException {
        stoppedForLoss = true;
        Duration left = hold.remaining();
        Terminal.say("The lease cannot be renewed; stopping the command before the lease expires. name=" + hold.name()
                + " token=" + hold.token() + " left=" + Durations.describe(left));
        new ProcessTreeTerminator(child.tree()).end(times.graceWithin(left));
        return ExitCode.LOCK_LOST;
    }

    /** Releases the lock. Returns the given code, or that for a lost lock if the command ended by itself. */
    int release(int code) {
        try {
            if (hold.release() == Release.ALREADY_LOST && code != ExitCode.LOCK_LOST) {
                Terminal.say("The lock was lost while the command ran. name=" + hold.name() + " token=" + hold.token()
                        + " exitCode=" + code);
                return ExitCode.LOCK_LOST;
            }
        } catch (OutcomeUnknownException e) {
            Terminal.say("The release was not confirmed; the lock will be free when the lease expires. name="
                    + hold.name() + " reason=" + e.getMessage());
        }
        return code;
    }
}

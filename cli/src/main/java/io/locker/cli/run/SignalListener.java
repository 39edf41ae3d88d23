package io.locker.cli.run;

import io.locker.cli.run.RunEvent.Signalled;
import io.locker.cli.support.CommandException;
import io.locker.cli.support.ExitCode;
import io.locker.internal.concurrent.DaemonThreads;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * The signals that people and supervisors send to a command, put into the queue of the main thread.
 *
 * <p>Until the main thread attends to its queue it may be stuck in a call to the backend. So long a signal ends this
 * process all the same, after a short grace; nothing of it can outlive its session.
 */
final class SignalListener {
    private static final List<String> HEARD = List.of("TERM", "INT", "HUP", "USR1", "USR2");
    private static final long GRACE_MILLIS = 1000;

    private final Queue<RunEvent> events;
    private final CountDownLatch attended = new CountDownLatch(1);

    private SignalListener(Queue<RunEvent> events) {
        this.events = events;
    }

    /** Hears signals from now on. QUIT, which the JVM keeps for itself, is heard by {@link QuitSignalListener}. */
    static SignalListener startListening(Queue<RunEvent> events) {
        SignalListener signals = new SignalListener(events);
        for (String name : HEARD) {
            JdkSignals.handle(name, number -> signals.receive(new Signalled(name, number, System.nanoTime())));
        }
        return signals;
    }

    /** The main thread takes what happens out of its queue from now on. */
    void attend() {
        attended.countDown();
    }

    private void receive(Signalled signal) {
        events.add(signal);
        try {
            if (!attended.await(GRACE_MILLIS, TimeUnit.MILLISECONDS)) {
                Runtime.getRuntime().halt(ExitCode.ofSignal(signal.number()));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * Lets time pass while the lock is not had yet.
     *
     * @throws CommandException if a signal came: it ends this process
     */
    static void pauseUntil(long end, BlockingQueue<RunEvent> events) throws InterruptedException {
        for (long left = end - System.nanoTime(); left > 0; left = end - System.nanoTime()) {
            if (events.poll(left, TimeUnit.NANOSECONDS) instanceof Signalled signal) {
                endSoon(signal);
                throw endedBy(signal);
            }
        }
    }

    /** Returns the exception that ends this process silently, with the exit code of the signal. */
    static CommandException endedBy(Signalled signal) {
        return new CommandException(ExitCode.ofSignal(signal.number()), "");
    }

    /** Exits with the signal's code if closing the client takes longer than a short grace period. */
    static void endSoon(Signalled signal) {
        DaemonThreads.start("locker-end", () -> {
            pause();
            Runtime.getRuntime().halt(ExitCode.ofSignal(signal.number()));
        });
    }

    private static void pause() {
        try {
            TimeUnit.MILLISECONDS.sleep(GRACE_MILLIS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}

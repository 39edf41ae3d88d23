package io.locker.cli.top;

import io.locker.cli.run.JdkSignals;
import io.locker.cli.run.LinuxProcessInfo;
import io.locker.cli.support.ExitCode;
import io.locker.cli.support.Terminal;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiFunction;
import java.util.stream.Collectors;

/**
 * Draws frames on the terminal's alternate screen, and reads keys. Gives the terminal back while the process is
 * suspended, and when it ends. A process in the background neither reads keys nor sets the terminal's mode, because
 * either would stop it.
 */
public final class TopScreen implements AutoCloseable {
    private static final String CSI = "\u001b[";

    /** The alternate screen, no cursor, and no wrapping, in case the terminal gives a character more width. */
    private static final String ENTER = CSI + "?1049h" + CSI + "?25l" + CSI + "?7l";

    private static final String LEAVE = CSI + "?7h" + CSI + "?25h" + CSI + "?1049l";
    private static final long KEY_POLL_MILLIS = 100;

    /** The system discards a stop if no shell controls the job, and no continuation follows then. */
    private static final long STOP_SECONDS = 1;

    private final long pid = ProcessHandle.current().pid();
    private final Semaphore redraw = new Semaphore(0);
    private final Semaphore continued = new Semaphore(0);
    private final Object mutex = new Object();

    // Guarded by the mutex.
    private final Tty tty = new Tty();
    private boolean readsKeys;
    private Optional<String> savedMode = Optional.empty();
    private boolean shown;
    private boolean closed;

    private TopScreen() {}

    /** Returns whether the output is a terminal that understands escape sequences. */
    public static boolean isAvailable() {
        return Boolean.getBoolean("locker.terminal.out") && !"dumb".equals(System.getenv("TERM"));
    }

    /** Switches to the alternate screen, and takes over the signals of job control. */
    public static TopScreen open() {
        TopScreen screen = new TopScreen();
        Runtime.getRuntime().addShutdownHook(new Thread(screen::close, "locker-top-restore"));
        JdkSignals.handle("WINCH", number -> screen.redraw.release());
        JdkSignals.handle("CONT", number -> screen.resume());
        // The JVM would end at these without running its shutdown hooks.
        for (String name : List.of("ALRM", "USR1")) {
            JdkSignals.handle(name, number -> System.exit(ExitCode.ofSignal(number)));
        }
        screen.suspendAtNextCtrlZ();
        screen.change(screen::enter);
        return screen;
    }

    /** Replaces the screen's contents. The function returns the lines that fit a number of rows and columns. */
    public void draw(BiFunction<Integer, Integer, List<String>> frame) {
        Tty.Size size = size();
        // Erasing the rest of the screen would also erase a character in the last column.
        String text = frame.apply(size.rows(), size.columns() - 1).stream()
                .map(line -> CSI + "2K" + line)
                .collect(Collectors.joining("\n", CSI + "H", CSI + "J"));
        synchronized (mutex) {
            if (!readsKeys && !isInBackground()) {
                change(this::enter);
            }
            if (shown) {
                print(text);
            }
        }
    }

    private Tty.Size size() {
        synchronized (mutex) {
            return tty.size();
        }
    }

    /** Waits until the next frame is due or the screen needs one, and returns true at once if the user quits. */
    public boolean awaitQuit(Duration pause) throws InterruptedException {
        long end = System.nanoTime() + pause.toNanos();
        while (!isQuitTyped()) {
            if (System.nanoTime() - end >= 0 || redraw.tryAcquire(KEY_POLL_MILLIS, TimeUnit.MILLISECONDS)) {
                redraw.drainPermits();
                return false;
            }
        }
        return true;
    }

    private boolean isQuitTyped() {
        synchronized (mutex) {
            return readsKeys && !isInBackground() && Tty.typedKeys().contains("q");
        }
    }

    /** Runs a step unless the screen is closed. */
    private void change(Runnable step) {
        synchronized (mutex) {
            if (!closed) {
                step.run();
            }
        }
    }

    /** Further signals before the stop belong to it, and must not stop the process again once it continues. */
    private void suspendAtNextCtrlZ() {
        AtomicBoolean requested = new AtomicBoolean();
        JdkSignals.handle("TSTP", number -> {
            if (!requested.getAndSet(true)) {
                change(this::suspend);
            }
        });
    }

    private void enter() {
        if (!isInBackground()) {
            savedMode = savedMode.or(tty::mode);
            savedMode.ifPresent(mode -> tty.passKeys());
            readsKeys = true;
        }
        if (!shown) {
            shown = true;
            print(ENTER);
        }
    }

    private void leave() {
        if (shown) {
            shown = false;
            print(LEAVE);
        }
        readsKeys = false;
        // A wrapper script stops at once, so the shell may have the terminal already. The mode is then restored later.
        if (!isInBackground()) {
            savedMode.ifPresent(tty::restore);
            savedMode = Optional.empty();
        }
    }

    /** Stops the process as the signal would have. Java cannot raise a signal that it does not handle. */
    private void suspend() {
        leave();
        continued.drainPermits();
        JdkSignals.reset("TSTP");
        try {
            if (tty.sendStop()) {
                continued.tryAcquire(STOP_SECONDS, TimeUnit.SECONDS);
            } else {
                Terminal.say("Cannot suspend the process, because /bin/sh cannot be started.");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        suspendAtNextCtrlZ();
        redraw.release();
    }

    /** After any stop, the shell has set its own mode. */
    private void resume() {
        continued.release();
        if (!isInBackground()) {
            change(this::enter);
            redraw.release();
        }
    }

    private boolean isInBackground() {
        return LinuxProcessInfo.isInBackground(pid);
    }

    private static void print(String text) {
        Terminal.out().print(text);
        Terminal.out().flush();
    }

    /** Restores the terminal. */
    @Override
    public void close() {
        change(() -> {
            closed = true;
            leave();
            JdkSignals.reset("TSTP");
            tty.close();
        });
    }
}

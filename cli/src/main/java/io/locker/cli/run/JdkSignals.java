package io.locker.cli.run;

import java.io.IOException;
import java.util.function.Consumer;
import sun.misc.Signal;
import sun.misc.SignalHandler;

/** The one place that names {@link Signal}, which javac warns about in a way that cannot be switched off. */
public final class JdkSignals {

    private JdkSignals() {}

    /**
     * Calls back on a thread of its own for each signal of this name, instead of what the JVM would do.
     *
     * @param name without {@code SIG}
     * @param then given the signal's number
     * @return false if the JVM keeps this signal for itself, or the system has none of this name
     */
    public static boolean handle(String name, Consumer<Integer> then) {
        try {
            Signal.handle(new Signal(name), signal -> then.accept(signal.getNumber()));
            return true;
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    /**
     * Starts a process that ignores a signal from its first instruction on. This process ignores it only meanwhile.
     *
     * @param name without {@code SIG}
     * @throws IOException if the process cannot be started
     */
    public static Process startIgnoring(String name, ProcessBuilder builder) throws IOException {
        Signal signal = new Signal(name);
        SignalHandler previous = Signal.handle(signal, SignalHandler.SIG_IGN);
        try {
            return builder.start();
        } finally {
            Signal.handle(signal, previous);
        }
    }

    /** Restores the operating system's action for a signal, whose name is without {@code SIG}. */
    public static void reset(String name) {
        Signal.handle(new Signal(name), SignalHandler.SIG_DFL);
    }
}

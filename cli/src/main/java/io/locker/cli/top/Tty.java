package io.locker.cli.top;

import io.locker.cli.run.JdkSignals;
import java.io.File;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The controlling terminal. Java can neither query it nor set its mode, so a helper shell runs {@code stty}.
 *
 * <p>Ctrl-Z and Ctrl-C reach the whole job, and must neither stop nor kill an {@code stty} that this process waits for.
 * The helper ignores them, so that this process need not, and misses none. It does not outlive this process.
 *
 * <p>This class is not thread-safe.
 */
final class Tty implements AutoCloseable {
    private static final File DEVICE = new File("/dev/tty");
    private static final Size DEFAULT_SIZE = new Size(24, 80);

    /** Answers each line with one line. A request is {@code stop}, or the arguments of {@code stty}. */
    private static final String HELPER = """
            trap '' HUP INT QUIT TERM ALRM USR1
            set -f
            while read -r request; do
                case $request in
                    stop) kill -s TSTP $PPID; echo sent ;;
                    *) echo "$(stty $request </dev/tty)" ;;
                esac
            done
            """;

    private final @Nullable Process helper;

    private Tty(@Nullable Process helper) {
        this.helper = helper;
    }

    /** The size of a window in characters. */
    record Size(int rows, int columns) {}

    /** Starts the helper, and leaves {@code SIGTSTP} ignored. Without a helper, the size and the mode are unknown. */
    static Tty open() {
        // The helper inherits this. A child that is stopped while it starts would block this process.
        JdkSignals.ignore("TSTP");
        try {
            return new Tty(new ProcessBuilder("/bin/sh", "-c", HELPER)
                    .redirectError(ProcessBuilder.Redirect.DISCARD)
                    .start());
        } catch (IOException noShell) {
            return new Tty(null);
        }
    }

    /** Returns the current size, or a usual one if it is unknown. */
    Size size() {
        return ask("size")
                .filter(size -> size.matches("[1-9][0-9]{0,3} [1-9][0-9]{0,3}"))
                .map(size -> size.split(" ", 2))
                .map(size -> new Size(Integer.parseInt(size[0]), Integer.parseInt(size[1])))
                .orElse(DEFAULT_SIZE);
    }

    /** Returns the current mode for {@link #restore}, or empty if there is no terminal. */
    Optional<String> mode() {
        return ask("-g");
    }

    /** Makes each key available at once and without an echo. Keys that send signals keep doing so. */
    void passKeys() {
        var unused = ask("-icanon -echo min 1 time 0");
    }

    void restore(String mode) {
        var unused = ask(mode);
    }

    /** Sends {@code SIGTSTP} to this process, and returns false if there is no helper to send it. */
    boolean sendStop() {
        return ask("stop").isPresent();
    }

    /** Consumes the keys that have been typed. Does not block, because a read in the background stops the process. */
    static String typedKeys() {
        try (InputStream keys = new FileInputStream(DEVICE)) {
            byte[] typed = new byte[keys.available()];
            return new String(typed, 0, Math.max(0, keys.read(typed)), StandardCharsets.ISO_8859_1);
        } catch (IOException noTerminal) {
            return "";
        }
    }

    private Optional<String> ask(String request) {
        if (helper == null) {
            return Optional.empty();
        }
        try {
            helper.outputWriter().append(request).append('\n').flush();
            return Optional.ofNullable(helper.inputReader().readLine())
                    .map(String::strip)
                    .filter(answer -> !answer.isEmpty());
        } catch (IOException helperEnded) {
            return Optional.empty();
        }
    }

    /** Ends the helper. */
    @Override
    public void close() {
        if (helper != null) {
            helper.destroyForcibly();
        }
    }
}

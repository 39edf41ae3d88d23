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
 * The controlling terminal. A helper shell runs {@code stty} to query it and to set its mode.
 *
 * <p>A terminal library would add native code to every installation only to read one keystroke. The foreign function
 * API would need the layout of {@code termios}, which differs between systems.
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
                    stop) kill -s TSTP 0; echo sent ;;
                    *) echo "$(stty $request </dev/tty)" ;;
                esac
            done
            """;

    private @Nullable Process helper = startHelper();

    /** The size of a window in characters. */
    record Size(int rows, int columns) {}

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
        ask("-icanon -echo min 1 time 0");
    }

    void restore(String mode) {
        ask(mode);
    }

    /**
     * Sends {@code SIGTSTP} to the whole job, because a shell does not notice if only the child of a wrapper script
     * stops. Returns false if there is no helper to send it.
     */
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

    /** Returns the helper's answer, unless it is blank. Replaces a helper that has been killed. */
    private Optional<String> ask(String request) {
        Optional<String> answer = exchange(request);
        if (answer.isEmpty() && helper != null) {
            helper = startHelper();
            answer = exchange(request);
        }
        return answer.map(String::strip).filter(line -> !line.isEmpty());
    }

    private static @Nullable Process startHelper() {
        ProcessBuilder shell =
                new ProcessBuilder("/bin/sh", "-c", HELPER).redirectError(ProcessBuilder.Redirect.DISCARD);
        try {
            // A trap would come too late: a child that is stopped while it starts blocks this process.
            return JdkSignals.startIgnoring("TSTP", shell);
        } catch (IOException noShell) {
            return null;
        }
    }

    private Optional<String> exchange(String request) {
        if (helper == null) {
            return Optional.empty();
        }
        try {
            helper.outputWriter().append(request).append('\n').flush();
            return Optional.ofNullable(helper.inputReader().readLine());
        } catch (IOException helperEnded) {
            return Optional.empty();
        }
    }

    /** Ends the helper. */
    @Override
    public void close() {
        if (helper != null) {
            helper.destroyForcibly();
            helper = null;
        }
    }
}

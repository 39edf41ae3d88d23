package io.locker.cli.top;

import io.locker.cli.support.Terminal;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.Collectors;

/** Draws frames on the terminal's alternate screen, and restores the terminal when the process ends. */
public final class TopScreen implements AutoCloseable {
    private static final String CSI = "\u001b[";

    /** The alternate screen, no cursor, and no wrapping, so that the terminal cuts long lines. */
    private static final String ENTER = CSI + "?1049h" + CSI + "?25l" + CSI + "?7l";

    private static final String LEAVE = CSI + "?7h" + CSI + "?25h" + CSI + "?1049l";
    private static final int DEFAULT_ROWS = 24;

    private volatile boolean closed;

    private TopScreen() {}

    /** Returns whether the output is a terminal that understands escape sequences. */
    public static boolean isAvailable() {
        return Boolean.getBoolean("locker.terminal.out") && !"dumb".equals(System.getenv("TERM"));
    }

    /** Switches to the alternate screen. */
    public static TopScreen open() {
        TopScreen screen = new TopScreen();
        Runtime.getRuntime().addShutdownHook(new Thread(screen::close, "locker-top-restore"));
        print(ENTER);
        return screen;
    }

    /** Replaces the screen's contents. The function returns the lines for a number of rows. */
    public void draw(IntFunction<List<String>> frame) throws InterruptedException {
        int rows = rows();
        String text = frame.apply(rows).stream()
                .limit(rows)
                .map(line -> CSI + "2K" + line)
                .collect(Collectors.joining("\n", CSI + "H", CSI + "J"));
        if (!closed) {
            print(text);
        }
    }

    /** Java cannot query the terminal, and the user may resize it at any time. */
    private static int rows() throws InterruptedException {
        try {
            Process stty = new ProcessBuilder("stty", "size")
                    .redirectInput(new File("/dev/tty"))
                    .redirectError(ProcessBuilder.Redirect.DISCARD)
                    .start();
            String size = new String(stty.getInputStream().readAllBytes(), StandardCharsets.US_ASCII).strip();
            return stty.waitFor() == 0 && size.matches("[1-9][0-9]{0,3} [0-9]+")
                    ? Integer.parseInt(size.substring(0, size.indexOf(' ')))
                    : DEFAULT_ROWS;
        } catch (IOException e) {
            return DEFAULT_ROWS;
        }
    }

    private static void print(String text) {
        Terminal.out().print(text);
        Terminal.out().flush();
    }

    /** Restores the terminal. */
    @Override
    public void close() {
        if (!closed) {
            closed = true;
            print(LEAVE);
        }
    }
}

package io.locker.cli.support;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * The command's UTF-8 output streams: standard output for results, and standard error for all other messages. On a
 * terminal, one line can be overwritten repeatedly.
 */
public final class Terminal {
    private static final int DEFAULT_WIDTH = 80;
    private static final int LEAST_WIDTH = 20;
    private static final String ERASE_LINE = "\r\u001b[K";

    private static final int SIGPIPE = 13;

    private static final FailureRecordingStream STDOUT =
            new FailureRecordingStream(new FileOutputStream(FileDescriptor.out));
    private static final PrintStream OUT = new PrintStream(STDOUT, true, StandardCharsets.UTF_8);
    private static final PrintStream ERR =
            new PrintStream(new FileOutputStream(FileDescriptor.err), true, StandardCharsets.UTF_8);

    private Terminal() {}

    /**
     * Checks that everything printed to {@link #out} was written.
     *
     * @throws CommandException if a write failed; without a message if the reader has closed the pipe
     */
    public static void checkOutput() {
        OUT.flush();
        IOException failure = STDOUT.failure();
        if (failure != null) {
            throw "Broken pipe".equals(failure.getMessage())
                    ? new CommandException(ExitCode.ofSignal(SIGPIPE), "")
                    : new CommandException(
                            ExitCode.IO_ERROR, "Cannot write to standard output. reason=" + failure.getMessage());
        }
    }

    /** Returns the stream for results. */
    public static PrintStream out() {
        return OUT;
    }

    /** Returns the stream for diagnostics and progress messages. */
    public static PrintStream err() {
        return ERR;
    }

    /**
     * Prints a message on its own line to standard error, prefixed with the program's name. Text from other clients,
     * such as the reason for breaking a lock, cannot control the terminal.
     */
    public static void say(String sentence) {
        ERR.println(line(sentence));
    }

    /** Returns the line that {@link #say} prints. */
    static String line(String sentence) {
        return "locker: " + printable(sentence);
    }

    private static String printable(String text) {
        return SafeText.of(text.replace('\n', ' '));
    }

    /** Returns whether standard error is known to be a terminal. Only the launcher can detect a terminal. */
    public static boolean isTerminal() {
        return Boolean.getBoolean("locker.terminal");
    }

    /** Returns whether a line on standard error can be overwritten. */
    public static boolean canRewrite() {
        return isTerminal() && !"dumb".equals(System.getenv("TERM"));
    }

    /** Overwrites the most recently written line with a text, cut to the width of the terminal. */
    public static void rewrite(String text) {
        ERR.print(ERASE_LINE + TextWidth.cut(printable(text), width() - 1));
        ERR.flush();
    }

    /** Erases the most recently written line. */
    public static void erase() {
        ERR.print(ERASE_LINE);
        ERR.flush();
    }

    /**
     * Returns whether standard output is a terminal that supports colours, and the user has not disabled them. Only the
     * launcher can detect a terminal.
     */
    public static boolean canColour() {
        String unwanted = System.getenv("NO_COLOR");
        return Boolean.getBoolean("locker.terminal.out")
                && (unwanted == null || unwanted.isEmpty())
                && !"dumb".equals(System.getenv("TERM"));
    }

    /** Returns the number of the terminal's columns, as far as is known. */
    public static int width() {
        String columns = System.getenv("COLUMNS");
        return isNumber(columns) ? wide(columns) : wide(System.getProperty("locker.columns"));
    }

    private static int wide(@Nullable String columns) {
        int width = isNumber(columns) ? Integer.parseInt(columns) : 0;
        return width == 0 ? DEFAULT_WIDTH : Math.max(LEAST_WIDTH, width);
    }

    private static boolean isNumber(@Nullable String text) {
        return text != null
                && !text.isEmpty()
                && text.length() < 5
                && text.chars().allMatch(c -> c >= '0' && c <= '9');
    }
}

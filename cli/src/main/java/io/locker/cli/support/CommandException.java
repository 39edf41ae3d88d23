package io.locker.cli.support;

/** Thrown to end a command early with an exit code and a message for the user. */
public final class CommandException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final int exitCode;

    /**
     * Creates an exception with the given exit code and message.
     *
     * @param exitCode one of {@link ExitCode}
     * @param message one constant sentence, then fields; empty to print nothing
     */
    public CommandException(int exitCode, String message) {
        super(message);
        this.exitCode = exitCode;
    }

    /** Returns an exception for an invalid command line. */
    public static CommandException usage(String message) {
        return new CommandException(ExitCode.USAGE, message);
    }

    /** Returns one of {@link ExitCode}. */
    public int exitCode() {
        return exitCode;
    }
}

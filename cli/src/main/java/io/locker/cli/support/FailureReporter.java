package io.locker.cli.support;

import io.locker.api.BackendUnavailableException;
import io.locker.api.LockException;
import io.locker.api.LockLostException;
import io.locker.api.NotPermittedException;
import io.locker.api.OutcomeUnknownException;
import io.locker.internal.text.UnusableFileException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.concurrent.Callable;

/** Converts any failure into a one-line message on standard error and an exit code. */
public final class FailureReporter {

    private FailureReporter() {}

    /** Runs a command and returns its exit code. Reports any failure, without the passwords in the arguments. */
    public static int guard(Callable<Integer> command, String... arguments) {
        try {
            return command.call();
        } catch (Throwable failure) {
            return tell(failure, arguments);
        }
    }

    /**
     * Prints a one-line description of a failure, and its stack trace if {@code LOCKER_DEBUG=1} is set.
     *
     * @param arguments the command line, whose passwords are not shown
     * @return the exit code for it
     */
    public static int tell(Throwable failure, String... arguments) {
        int code = exitCode(failure);
        String message = code == ExitCode.INTERNAL
                ? "Internal error; set LOCKER_DEBUG=1 for a stack trace. fault=" + failure
                : String.valueOf(failure.getMessage());
        if (!message.isEmpty()) {
            Terminal.say(ArgumentRedactor.redact(message, arguments));
        }
        if ("1".equals(System.getenv("LOCKER_DEBUG"))) {
            StringWriter trace = new StringWriter();
            failure.printStackTrace(new PrintWriter(trace));
            Terminal.err().println(SafeText.ofLines(ArgumentRedactor.redact(trace.toString(), arguments)));
        }
        return code;
    }

    static int exitCode(Throwable failure) {
        if (failure instanceof CommandException ended) {
            return ended.exitCode();
        }
        if (UnusableFileException.caused(failure)) {
            return ExitCode.CONFIGURATION;
        }
        if (isNotPermitted(failure)) {
            return ExitCode.NOT_PERMITTED;
        }
        if (failure instanceof BackendUnavailableException || failure instanceof OutcomeUnknownException) {
            return ExitCode.UNAVAILABLE;
        }
        if (failure instanceof LockLostException) {
            return ExitCode.LOCK_LOST;
        }
        return failure instanceof LockException ? ExitCode.BUSY : ExitCode.INTERNAL;
    }

    /**
     * Returns whether the backend denied access to the user. Some backends report that as the reason why they are
     * unavailable.
     */
    public static boolean isNotPermitted(Throwable failure) {
        Throwable reason = failure;
        while (reason instanceof BackendUnavailableException) {
            reason = reason.getCause();
        }
        return reason instanceof NotPermittedException;
    }
}

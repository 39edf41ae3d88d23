package io.locker.server.log;

import org.jspecify.annotations.Nullable;

/** Thrown if the log cannot be opened, or an operation on it fails. */
public final class LogException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** Creates the exception. Its message is a constant sentence, followed by {@code key=value} fields. */
    public LogException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}

package io.locker.api;

import org.jspecify.annotations.Nullable;

/**
 * Thrown when a request was sent but no response arrived. The request may have been executed, or may be executed later.
 * Any claim that it left behind is withdrawn in the background, and ends with the session at the latest.
 */
public final class OutcomeUnknownException extends LockException {
    private static final long serialVersionUID = 1L;

    /**
     * Creates the exception.
     *
     * @param message the detail message: a fixed sentence, followed by {@code key=value} fields
     * @param cause the error from the driver, or null
     */
    public OutcomeUnknownException(String message, @Nullable Throwable cause) {
        super(message, Effect.UNKNOWN, cause);
    }
}

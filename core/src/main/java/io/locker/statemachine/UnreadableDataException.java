package io.locker.statemachine;

/**
 * Thrown when this version of Locker cannot read a document, request or snapshot. Nothing was changed; reading it again
 * fails in the same way.
 */
public final class UnreadableDataException extends IllegalArgumentException {
    private static final long serialVersionUID = 1L;

    /** Creates the exception, whose message says what cannot be read, and why. */
    public UnreadableDataException(String message) {
        super(message);
    }

    /** Creates the exception, whose message says what cannot be read, and why. The cause may be null. */
    public UnreadableDataException(String message, Throwable cause) {
        super(message, cause);
    }
}

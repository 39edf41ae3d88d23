package io.locker.statemachine;

/**
 * A document, request or snapshot that this version of Locker cannot read. Nothing was changed; reading it again gives
 * the same answer.
 */
public final class UnreadableDataException extends IllegalArgumentException {
    private static final long serialVersionUID = 1L;

    /**
     * Makes the exception.
     *
     * @param message what cannot be read, and why
     */
    public UnreadableDataException(String message) {
        super(message);
    }

    /**
     * Makes the exception.
     *
     * @param message what cannot be read, and why
     * @param cause what was thrown; may be null
     */
    public UnreadableDataException(String message, Throwable cause) {
        super(message, cause);
    }
}

package io.locker.guards;

/**
 * Thrown by a {@link ClaimThenVerify.Writing} callback to indicate that the resource refused a write because another
 * writer has claimed it since. The write was not made.
 */
public final class ClaimLostException extends Exception {
    private static final long serialVersionUID = 1L;

    /**
     * Creates the exception.
     *
     * @param cause the error from the resource
     */
    public ClaimLostException(Throwable cause) {
        super("Another writer has claimed the resource, and nothing was written.", cause);
    }
}

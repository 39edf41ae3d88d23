package io.locker.server.access;

/** Thrown if a client's credentials identify no user. */
public final class NotAuthenticatedException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** Creates the exception with a constant sentence that reveals nothing of the credentials. */
    public NotAuthenticatedException(String message) {
        super(message);
    }
}

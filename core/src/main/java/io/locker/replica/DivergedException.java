package io.locker.replica;

/**
 * Thrown when a participant's lock table differs from that of the other participants. The table cannot be trusted, so
 * the participant stops.
 */
public final class DivergedException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** Creates the exception, whose message describes the difference with both values. */
    public DivergedException(String message) {
        super(message);
    }
}

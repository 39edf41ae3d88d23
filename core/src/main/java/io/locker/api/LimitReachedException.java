package io.locker.api;

/**
 * Thrown when a limit is reached, such as the number of waiters of one lock. Nothing was changed. A retry is safe and
 * may succeed later. Most limits are fixed, and many differ between backends. The message says what counts towards the
 * limit, and what the caller can do.
 */
public final class LimitReachedException extends LockException {
    private static final long serialVersionUID = 1L;

    /**
     * Creates the exception.
     *
     * @param message the detail message: a fixed sentence, followed by fields that name the limit and its value
     */
    public LimitReachedException(String message) {
        super(message, Effect.NOTHING_CHANGED, null);
    }
}

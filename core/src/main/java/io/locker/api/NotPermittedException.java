package io.locker.api;

import org.jspecify.annotations.Nullable;

/**
 * Thrown when a request is not allowed for this lock or this caller: for example, the name is in use as a semaphore of
 * another size, a reader tries to upgrade, or the user lacks permission. Nothing was changed; a retry fails until the
 * cause is removed.
 */
public final class NotPermittedException extends LockException {
    private static final long serialVersionUID = 1L;

    /**
     * Creates the exception.
     *
     * @param message the detail message: a fixed sentence, followed by {@code key=value} fields
     * @param cause the error from the backend, or null
     */
    public NotPermittedException(String message, @Nullable Throwable cause) {
        this(message, cause, false);
    }

    private NotPermittedException(String message, @Nullable Throwable cause, boolean loginRefused) {
        super(message, Effect.NOTHING_CHANGED, cause, loginRefused);
    }

    /**
     * Creates an exception for a {@linkplain #isLoginRefused() refused login}.
     *
     * @param message the detail message: a fixed sentence, followed by {@code key=value} fields
     * @param cause the error from the backend, or null
     * @return the exception
     */
    public static NotPermittedException refusedLogin(String message, @Nullable Throwable cause) {
        return new NotPermittedException(message, cause, true);
    }
}

package io.locker.internal.setup;

import io.locker.api.BackendUnavailableException;

/** The cause of the error that a client gets if it may not create the tables, topics or files that are missing. */
public final class NotSetUp extends Exception {
    private static final long serialVersionUID = 1;

    private NotSetUp() {
        super("Locker has not been set up.", null, false, false);
    }

    /**
     * Returns the error, with fields that say where the client looked, without secrets. It may pass, because the first
     * client that acquires a lock sets the backend up.
     */
    public static BackendUnavailableException error(String fields) {
        return withMessage("Locker has not been used at this address; check the address. " + fields);
    }

    /** Returns an {@link #error} with a backend's own sentence and fields. */
    public static BackendUnavailableException withMessage(String message) {
        return new BackendUnavailableException(message, new NotSetUp());
    }

    /** Returns whether a failure is due to an {@link #error}, directly or through other errors of the same type. */
    public static boolean caused(Throwable failure) {
        Throwable cause = failure;
        while (cause instanceof BackendUnavailableException) {
            cause = cause.getCause();
        }
        return cause instanceof NotSetUp;
    }
}

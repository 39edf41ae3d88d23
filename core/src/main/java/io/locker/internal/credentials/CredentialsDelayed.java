package io.locker.internal.credentials;

import io.locker.api.BackendUnavailableException;
import io.locker.api.LockException;
import org.jspecify.annotations.Nullable;

/** The cause of an outage that is due to a source of credentials, and not to the backend. */
public final class CredentialsDelayed extends Exception {
    private static final long serialVersionUID = 1;

    private CredentialsDelayed(@Nullable Throwable cause) {
        super("The client has no credentials yet.", cause, false, false);
    }

    /** Returns the error, which a caller that waits will retry. */
    public static BackendUnavailableException error(String message, @Nullable Throwable cause) {
        return new BackendUnavailableException(message, new CredentialsDelayed(cause));
    }

    /** Returns whether a failure is due to an {@link #error}. */
    public static boolean caused(Throwable failure) {
        Throwable cause = failure;
        while (cause instanceof LockException) {
            cause = cause.getCause();
        }
        return cause instanceof CredentialsDelayed;
    }
}

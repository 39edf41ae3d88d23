package io.locker.internal.failure;

import org.jspecify.annotations.Nullable;

/**
 * Marks an exception or error that a backend must not throw. It is never thrown itself, and appears only among the
 * causes of the failure that the caller receives.
 */
public final class BackendBugException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    /** Creates the marker for what the backend threw. */
    public BackendBugException(Throwable bug) {
        super(bug.toString(), bug, false, false);
    }

    /** Returns whether this marker is among the causes of a failure, which may be null. */
    public static boolean isCauseOf(@Nullable Throwable failure) {
        return Causes.of(failure).anyMatch(BackendBugException.class::isInstance);
    }
}

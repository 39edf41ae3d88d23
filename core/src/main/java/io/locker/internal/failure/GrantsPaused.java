package io.locker.internal.failure;

import io.locker.api.BackendUnavailableException;
import io.locker.api.LockException;
import java.time.Duration;
import java.util.Optional;

/** The cause of an acquire's failure that is due only to a store's pause of grants. */
public final class GrantsPaused extends Exception {
    private static final long serialVersionUID = 1;

    private final Duration remaining;

    private GrantsPaused(Duration remaining) {
        super("The store has paused its grants.", null, false, false);
        this.remaining = remaining;
    }

    /** Returns the error for a pause that is over after the given time. */
    public static BackendUnavailableException error(String message, Duration remaining) {
        return new BackendUnavailableException(message, new GrantsPaused(remaining));
    }

    /** Returns how long the pause still lasted when it caused a failure; empty for any other failure. */
    public static Optional<Duration> remainingAt(Throwable failure) {
        Throwable cause = failure;
        while (cause instanceof LockException) {
            cause = cause.getCause();
        }
        return cause instanceof GrantsPaused pause ? Optional.of(pause.remaining) : Optional.empty();
    }
}

package io.locker.internal.text;

import io.locker.api.BackendUnavailableException;
import java.io.IOException;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The cause of the error that a client gets if a file of its configuration is missing, unreadable or invalid. */
public final class UnusableFileException extends IOException {
    private static final long serialVersionUID = 1;
    private static final int MAX_CAUSES = 20;

    private UnusableFileException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }

    /**
     * Returns the error, which is permanent.
     *
     * @param message a sentence, and fields that name the file
     * @param cause the reader's error; null if there is none, or if it may quote a secret
     */
    public static BackendUnavailableException error(String message, @Nullable Throwable cause) {
        return BackendUnavailableException.lasting(message, new UnusableFileException(message, cause));
    }

    /** Returns whether a failure is due to an {@link #error}. */
    public static boolean caused(Throwable failure) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                .limit(MAX_CAUSES)
                .anyMatch(UnusableFileException.class::isInstance);
    }
}

package io.locker.internal.failure;

import io.locker.api.BackendUnavailableException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The cause of the error with which a client refuses tokens that are lower than those it has seen. */
public final class FallenTokens extends Exception {
    private static final long serialVersionUID = 1;

    private final long floor;

    private FallenTokens(long floor) {
        super("The client accepts only greater tokens. token=" + floor, null, false, false);
        this.floor = floor;
    }

    /**
     * Returns the error, with a sentence and its fields, for grants that must exceed the token {@code floor}. It may
     * pass, because a client or an operator can raise the tokens.
     */
    public static BackendUnavailableException error(String message, long floor) {
        return new BackendUnavailableException(message, new FallenTokens(floor));
    }

    /**
     * Returns the token that a grant must exceed, if a failure is due to an {@link #error}, directly or through other
     * errors of the same type.
     */
    public static Optional<Long> floorOf(@Nullable Throwable failure) {
        Throwable cause = failure;
        while (cause instanceof BackendUnavailableException) {
            cause = cause.getCause();
        }
        return cause instanceof FallenTokens fallen ? Optional.of(fallen.floor) : Optional.empty();
    }
}

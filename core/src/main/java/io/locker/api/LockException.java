package io.locker.api;

import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The sealed base class of lock failures. Each exception reports whether {@linkplain #effect() anything was changed}
 * and whether {@linkplain #retryIsSafe() a retry is safe}.
 *
 * <p>The message begins with a fixed sentence, followed by {@code key=value} fields.
 */
public abstract sealed class LockException extends RuntimeException
        permits LockTimeoutException,
                LockLostException,
                BackendUnavailableException,
                OutcomeUnknownException,
                LimitReachedException,
                NotPermittedException,
                DeadlockException {
    private static final long serialVersionUID = 1L;

    /** The effect of a failed call on the lock. */
    public enum Effect {
        /** The call did not change the lock. */
        NOTHING_CHANGED,
        /** The lock was changed. */
        CHANGED,
        /** The lock may have been changed, or may be later. */
        UNKNOWN
    }

    private final Effect effect;

    LockException(String message, Effect effect, @Nullable Throwable cause) {
        super(Objects.requireNonNull(message, "message"), cause);
        this.effect = effect;
    }

    /**
     * Returns the effect of the failed call on the lock.
     *
     * @return the effect
     */
    public final Effect effect() {
        return effect;
    }

    /**
     * Returns whether the same call can safely be repeated. It can, unless the outcome is unknown or work was done
     * under a lock that was lost.
     *
     * @return whether a retry is safe
     */
    public final boolean retryIsSafe() {
        return effect == Effect.NOTHING_CHANGED;
    }
}

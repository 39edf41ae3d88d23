package io.locker.api;

import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Thrown when a hold was lost while it was in use. Work done since the loss may overlap with the next holder's work,
 * except at resources that check the {@linkplain Loss#token() token}.
 *
 * <p>From an annotated method that has its own transaction, it means that this transaction was rolled back, or never
 * began. After a commit, such a method returns, or throws a {@link CommittedDespiteLossException}.
 */
public final class LockLostException extends LockException {
    private static final long serialVersionUID = 1L;

    private final transient Loss loss;
    private final transient @Nullable Object result;

    /**
     * Creates the exception.
     *
     * @param loss the reason for the loss, and the token that is no longer valid
     * @param result the result of the body if it completed, otherwise null
     * @param cause the exception that the body threw, or null
     */
    public LockLostException(Loss loss, @Nullable Object result, @Nullable Throwable cause) {
        super("The lock was lost. " + Objects.requireNonNull(loss, "loss").explain(), Effect.CHANGED, cause);
        this.loss = loss;
        this.result = result;
    }

    /**
     * Returns why the hold was lost.
     *
     * @return the loss
     */
    public Loss loss() {
        return loss;
    }

    /**
     * Returns the result that the body of {@link DistributedLock#call} produced although the hold was lost, so that the
     * caller can verify it or undo the work.
     *
     * @return the result; null if there is none
     */
    public @Nullable Object result() {
        return result;
    }
}

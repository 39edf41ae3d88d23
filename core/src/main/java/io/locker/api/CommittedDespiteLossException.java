package io.locker.api;

import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Thrown by an annotated method whose own transaction has committed, although a hold was lost. <b>The changes are
 * saved, and a retry would repeat them.</b> The commit, or the work that followed it, may have overlapped with the next
 * holder's work, so check the data.
 *
 * <p>A {@link LockLostException} is never among the causes, because a retry that is declared for an exception may match
 * its causes too. A failure that has one is {@linkplain #getSuppressed() suppressed} instead.
 */
public final class CommittedDespiteLossException extends LockException {
    private static final long serialVersionUID = 1L;

    private final transient Loss loss;
    private final transient @Nullable Object result;

    /**
     * Creates the exception.
     *
     * @param loss the reason for the loss, and the token that is no longer valid
     * @param result the result of the method, or null
     * @param cause the exception that the method or a callback of its transaction threw, or null
     */
    public CommittedDespiteLossException(Loss loss, @Nullable Object result, @Nullable Throwable cause) {
        super(
                "The lock was lost, but the transaction has committed. Its changes are saved, and a retry would repeat"
                        + " them. " + Objects.requireNonNull(loss, "loss").explain(),
                Effect.CHANGED,
                cause);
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
     * Returns what the method has returned.
     *
     * @return the result; null if there is none, and for a job or a reactive or suspending method
     */
    public @Nullable Object result() {
        return result;
    }
}

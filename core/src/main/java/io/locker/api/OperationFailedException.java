package io.locker.api;

import java.util.Objects;

/**
 * Thrown when an operation submitted to a {@link MergePoint}, or the computation of a {@link SingleFlight}, fails: the
 * worker rejected it, or threw while applying it alone. The lock did not fail, so this is not a {@link LockException}.
 *
 * <p>No part of the operation was applied, provided that the worker applies each batch atomically. Submitting it again
 * is then safe, and is useful if the cause is transient. But if the worker has returned without
 * {@linkplain MergedOperation#settle settling} the operation, it may have been applied, and the reason says so.
 */
public final class OperationFailedException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final String reason;

    /**
     * Creates the exception.
     *
     * @param name the name of the merge point
     * @param reason the reason that the worker gave
     */
    public OperationFailedException(LockName name, String reason) {
        super("The operation failed. name="
                + Objects.requireNonNull(name, "name").value() + " reason=" + Objects.requireNonNull(reason, "reason"));
        this.reason = reason;
    }

    /**
     * Returns the reason that the worker gave, or the text of the exception that it threw. The worker may have run in
     * another process.
     *
     * @return the reason, truncated to 500 characters
     */
    public String reason() {
        return reason;
    }
}

package io.locker.api;

import java.util.Objects;

/** Thrown when the lock was not granted in time. Nothing was changed: the claim was withdrawn. A retry is safe. */
public final class LockTimeoutException extends LockException {
    private static final long serialVersionUID = 1L;

    private final transient LockInfo seen;

    /**
     * Creates the exception.
     *
     * @param seen the last known state of the lock, with its holders and waiters
     */
    public LockTimeoutException(LockInfo seen) {
        this(seen, "");
    }

    /**
     * Creates the exception with additional message fields.
     *
     * @param seen the last known state of the lock, with its holders and waiters
     * @param more additional {@code key=value} fields for the message; may be empty
     */
    public LockTimeoutException(LockInfo seen, String more) {
        super(
                "The lock was not granted in time. "
                        + Objects.requireNonNull(seen, "seen").explain()
                        + (Objects.requireNonNull(more, "more").isEmpty() ? "" : " " + more),
                Effect.NOTHING_CHANGED,
                null);
        this.seen = seen;
    }

    /**
     * Returns the last known state of the lock, so that the caller can report who holds it. At a lock with a hundred or
     * more holders and waiters, the timeouts of half a second share one snapshot.
     *
     * @return the state of the lock
     */
    public LockInfo seen() {
        return seen;
    }
}

package io.locker.api;

import java.util.Objects;

/**
 * Thrown by {@link java.util.concurrent.locks.Lock#unlock()} if the lock was lost while the thread held it, and by each
 * attempt of that thread to re-enter before it has unlocked. A failed attempt changes nothing and needs no matching
 * unlock.
 */
public final class LostMonitorException extends IllegalMonitorStateException {
    private static final long serialVersionUID = 1L;
    private static final String UNLOCK_FIRST =
            "This thread cannot lock it again until it has called unlock() for each earlier lock(). ";

    private final transient Loss loss;

    /**
     * Creates the exception.
     *
     * @param loss the reason for the loss, and the token that is no longer valid
     */
    public LostMonitorException(Loss loss) {
        this(loss, 0);
    }

    /**
     * Creates the exception for a thread that may still have to unlock.
     *
     * @param loss the reason for the loss, and the token that is no longer valid
     * @param missingUnlocks how often the thread must unlock before it can lock again
     */
    public LostMonitorException(Loss loss, int missingUnlocks) {
        super("The lock was lost before it was unlocked; the work under it may overlap with the next holder's. "
                + (missingUnlocks > 0 ? UNLOCK_FIRST + "missingUnlocks=" + missingUnlocks + " " : "")
                + Objects.requireNonNull(loss, "loss").explain());
        this.loss = loss;
    }

    /**
     * Returns why the lock was lost.
     *
     * @return the loss
     */
    public Loss loss() {
        return loss;
    }
}

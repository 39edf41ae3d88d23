package io.locker.api;

import java.time.Duration;

/**
 * Receives the events of one claim: either {@link #notGranted}, or {@link #granted} and then one of {@link #released}
 * and {@link #lost}. A hold that changes its mode remains the same claim.
 *
 * <p>The methods run shortly after the event, one at a time, on a thread that the client reserves for observers. The
 * client logs any exception that they throw. While 100,000 events are queued for slow observers, the client reports no
 * new claims. Durations come from the client's monotonic clock.
 */
public interface ClaimObserver {

    /** The reason why a claim ended without being granted. */
    enum Outcome {
        /** The lock was not available, and the caller did not ask to wait. */
        BUSY,
        /** The maximum wait elapsed. */
        TIMEOUT,
        /** The program cancelled the claim, or interrupted its thread. */
        CANCELLED,
        /** The backend refused the claim or did not respond, or the client was closed. */
        ERROR
    }

    /**
     * Called when the lock is granted.
     *
     * @param waited the time since the caller requested the lock
     * @param handedOver whether another holder in this process passed the lock on, without a request to the backend
     */
    default void granted(Duration waited, boolean handedOver) {}

    /**
     * Called when the claim ends without the lock.
     *
     * @param waited the time since the caller requested the lock
     * @param outcome why the claim ended
     */
    default void notGranted(Duration waited, Outcome outcome) {}

    /**
     * Called when the program has released the hold.
     *
     * @param held the time from the grant until the backend responded to the release, or that request timed out
     */
    default void released(Duration held) {}

    /**
     * Called when the hold is lost, even if the loss is discovered only on release.
     *
     * @param held the time from the grant until the client detected the loss
     * @param reason why the hold was lost
     */
    default void lost(Duration held, Loss.Reason reason) {}

    /**
     * Called when a waiting claim has failed and the client will send it again. The claim has lost its place in the
     * queue, if it had one.
     *
     * @param failure why the claim failed
     */
    default void retrying(LockException failure) {}
}

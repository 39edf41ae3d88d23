package io.locker.protocol;

/** The progress of one claim, as its owner learns it from {@link ClaimUpdate}s. */
public enum ClaimPhase {
    /** The claim is on its way to the backend, or in the queue. */
    PENDING,
    /** The claim holds the lock. */
    GRANTED,
    /** No further update follows. */
    ENDED;

    public ClaimPhase after(ClaimUpdate update) {
        if (this == ENDED || update instanceof ClaimUpdate.Queued || update instanceof ClaimUpdate.Contended) {
            return this;
        }
        return update instanceof ClaimUpdate.Granted || completesChange(update) ? GRANTED : ENDED;
    }

    /** Returns whether the update is the result of a change to a hold, which continues even if the change failed. */
    public boolean completesChange(ClaimUpdate update) {
        return this == GRANTED
                && (update instanceof ClaimUpdate.Converted
                        || update instanceof ClaimUpdate.Done
                        || update instanceof ClaimUpdate.Busy
                        || update instanceof ClaimUpdate.Refused
                        || update instanceof ClaimUpdate.Failed);
    }
}

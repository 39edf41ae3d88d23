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
        if (this == ENDED || update instanceof ClaimUpdate.Released) {
            return ENDED;
        }
        if (update instanceof ClaimUpdate.Granted) {
            return GRANTED;
        }
        return switch (update) {
            case ClaimUpdate.Queued _, ClaimUpdate.Contended _ -> this;
            case ClaimUpdate.Converted _,
                    ClaimUpdate.Done _,
                    ClaimUpdate.Busy _,
                    ClaimUpdate.Refused _,
                    ClaimUpdate.Failed _ -> this == GRANTED ? GRANTED : ENDED;
            case ClaimUpdate.Withdrawn _, ClaimUpdate.Settled _, ClaimUpdate.Lost _ -> ENDED;
            case ClaimUpdate.Granted _, ClaimUpdate.Released _ -> throw new AssertionError(update);
        };
    }

    /** Returns whether the update is the result of a change to a hold, which continues even if the change failed. */
    public boolean completesChange(ClaimUpdate update) {
        if (this != GRANTED || update instanceof ClaimUpdate.Released) {
            return false;
        }
        return switch (update) {
            case ClaimUpdate.Converted _,
                    ClaimUpdate.Done _,
                    ClaimUpdate.Busy _,
                    ClaimUpdate.Refused _,
                    ClaimUpdate.Failed _ -> true;
            case ClaimUpdate.Granted _,
                    ClaimUpdate.Queued _,
                    ClaimUpdate.Released _,
                    ClaimUpdate.Withdrawn _,
                    ClaimUpdate.Settled _,
                    ClaimUpdate.Lost _,
                    ClaimUpdate.Contended _ -> false;
        };
    }
}

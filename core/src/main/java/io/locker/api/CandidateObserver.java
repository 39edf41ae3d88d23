package io.locker.api;

/** Follows one candidate of an election, on the same thread and by the same rules as a {@link ClaimObserver}. */
@FunctionalInterface
public interface CandidateObserver {

    /**
     * Called when the observation begins, when a lead starts or ends, and when the candidate has left. A status may be
     * repeated, and one that has already passed may be skipped.
     *
     * @param status the current status
     */
    void changed(CandidateStatus status);
}

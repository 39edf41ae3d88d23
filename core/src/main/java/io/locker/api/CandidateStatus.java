package io.locker.api;

import java.util.Optional;

/**
 * What a candidate of this client is doing, and how its leads have gone. A lead has <i>failed</i> if the body threw an
 * exception before the leadership had ended.
 *
 * @param election the name of the election
 * @param candidate the name of the candidate
 * @param state whether the candidate leads
 * @param leads how often the candidate has become the leader
 * @param failedLeads how many of those leads have failed
 * @param failing whether the latest finished lead has failed, and the pause after it has not been over for a minute
 * @param lastFailure the exception of the latest failed lead
 */
public record CandidateStatus(
        LockName election,
        String candidate,
        State state,
        long leads,
        long failedLeads,
        boolean failing,
        Optional<Throwable> lastFailure) {

    /** Whether a candidate leads. */
    public enum State {
        /** The candidate is in the queue, or will join it again after its last lead. */
        WAITING,
        /** The candidate is the leader. */
        LEADING,
        /** The candidate or its client is closed. */
        LEFT
    }
}

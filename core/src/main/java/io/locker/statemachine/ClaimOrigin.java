package io.locker.statemachine;

/**
 * Describes the requester of a claim, for display and for deadlock detection.
 *
 * <p>A candidate of an election marks its claim in the claim's actor field, so that the web page can recognize
 * elections. That costs no extra request. The claim's purpose would not suffice to tell an election from a lock that is
 * held in update mode.
 *
 * @param holder the requesting program, such as a host and a process
 * @param purpose the purpose of the claim; may be empty
 * @param actor the activity that waits for the grant, such as a thread or a request; an actor waits for all its claims
 *     together. If empty, the claim takes no part in deadlock detection
 */
public record ClaimOrigin(String holder, String purpose, String actor) {
    /** An origin with empty fields. */
    public static final ClaimOrigin NONE = new ClaimOrigin("", "", "");

    /**
     * How long a claim that does not wait queues behind a kept grant, in milliseconds. Queuing recalls the grant. If
     * the grant has not been released by then, it is in use or the client that keeps it is gone, and the lock counts as
     * busy.
     */
    public static final long RECALL_MILLIS = 500;

    /** The mark is part of the actor, which every version stores and passes on. A server may put a user before it. */
    private static final String KEPT = "/kept-by-locker";

    private static final String CANDIDATE = "/candidate-by-locker";

    /**
     * Returns this origin, marked for a claim whose grant the client keeps between its holds. The claim is its own
     * actor, so that no search for deadlocks connects it with another.
     */
    public ClaimOrigin kept(ClaimId claim) {
        return new ClaimOrigin(holder, purpose, claim + KEPT);
    }

    /**
     * Returns whether the client keeps the grant between its holds, and gives it back as soon as another claim queues.
     * The backend does not know whether such a grant is in use.
     */
    public boolean isKept() {
        return actor.endsWith(KEPT);
    }

    /**
     * Returns this origin, marked for a candidate's claim. Without the mark, an election looks like any lock in update
     * mode. The claim is its own actor, so that no search for deadlocks connects it with another.
     */
    public ClaimOrigin candidate(ClaimId claim) {
        return new ClaimOrigin(holder, purpose, claim + CANDIDATE);
    }

    public boolean isCandidate() {
        return actor.endsWith(CANDIDATE);
    }
}

package io.locker.statemachine;

/**
 * Who asks and what for, as shown to people, and to the search for deadlocks.
 *
 * @param holder the program that asks, such as a host and a process
 * @param purpose what it wants the lock for; may be empty
 * @param actor whoever waits until the claim is granted, such as a thread or a request: claims of one actor are waited
 *     for together. Empty: the claim takes no part in the search for deadlocks
 */
public record ClaimOrigin(String holder, String purpose, String actor) {
    /** Nobody in particular. */
    public static final ClaimOrigin NONE = new ClaimOrigin("", "", "");

    /**
     * How long a claim that does not wait queues behind a kept grant, in milliseconds. Queuing recalls the grant. If it
     * has not come back by then, it is in use or its keeper is gone, and the lock counts as busy.
     */
    public static final long RECALL_MILLIS = 500;

    /** The mark is part of the actor, which every version stores and passes on. A server may put a user before it. */
    private static final String KEPT = "/kept-by-locker";

    /**
     * Returns the origin of a claim whose grant the client keeps between its holds.
     *
     * @param claim the claim; it is its own actor, so that no search for deadlocks connects it with another
     * @return this origin with the mark
     */
    public ClaimOrigin kept(ClaimId claim) {
        return new ClaimOrigin(holder, purpose, claim + KEPT);
    }

    /**
     * Says whether the client keeps the grant between its holds, and gives it back as soon as somebody queues. The
     * backend does not know whether such a grant is in use.
     *
     * @return whether the claim has the mark
     */
    public boolean isKept() {
        return actor.endsWith(KEPT);
    }
}

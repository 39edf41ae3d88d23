package io.locker.statemachine;

import io.locker.api.LockName;

/** A change that must be reported to a session. */
public sealed interface Event {
    /**
     * Returns the session to notify.
     *
     * @return the id of the session
     */
    String session();

    /** A change to a claim. */
    sealed interface ClaimEvent extends Event {
        /**
         * Returns the lock concerned.
         *
         * @return the name of the lock
         */
        LockName lock();

        /**
         * Returns the claim concerned.
         *
         * @return the id of the claim
         */
        ClaimId claim();

        @Override
        default String session() {
            return claim().session();
        }
    }

    /**
     * A claim was granted. Every grant has an event, even if the reply also reports it.
     *
     * @param lock the lock
     * @param grant the grant
     * @param waiting how many claims still wait behind it
     */
    record Granted(LockName lock, Grant grant, int waiting) implements ClaimEvent {
        @Override
        public ClaimId claim() {
            return grant.claim().id();
        }
    }

    /**
     * An upgrade has completed, with a new token.
     *
     * @param lock the lock
     * @param grant the grant as it is now
     */
    record Converted(LockName lock, Grant grant) implements ClaimEvent {
        @Override
        public ClaimId claim() {
            return grant.claim().id();
        }
    }

    /**
     * An administrator broke a hold.
     *
     * @param lock the lock
     * @param claim the claim that held it
     * @param note who broke the hold, and why
     */
    record Broken(LockName lock, ClaimId claim, Reply.Broken note) implements ClaimEvent {}

    /**
     * A holder did the work of a waiting claim.
     *
     * @param lock the lock
     * @param claim the claim that waited
     * @param result the result of the work
     */
    record Settled(LockName lock, ClaimId claim, String result) implements ClaimEvent {}

    /**
     * A claim has started to wait for a hold that had no waiters.
     *
     * @param lock the lock
     * @param claim the claim that holds it
     */
    record Contended(LockName lock, ClaimId claim) implements ClaimEvent {}

    /**
     * A session ended, and all its claims and holds with it.
     *
     * @param session the session
     * @param expired true if it missed its heartbeats, false if it was closed
     */
    record SessionEnded(String session, boolean expired) implements Event {}
}

package io.locker.statemachine;

import io.locker.api.LockName;

/** A change that must be reported to a session. */
public sealed interface Event {
    /** Returns the session to notify. */
    String session();

    /** A change to a claim. */
    sealed interface ClaimEvent extends Event {
        LockName lock();

        ClaimId claim();

        @Override
        default String session() {
            return claim().session();
        }
    }

    /**
     * A claim was granted, and {@code waiting} claims still wait behind it. Every grant has an event, even if the reply
     * also reports it.
     */
    record Granted(LockName lock, Grant grant, int waiting) implements ClaimEvent {
        @Override
        public ClaimId claim() {
            return grant.claim().id();
        }
    }

    /** An upgrade has completed. The grant has its new token. */
    record Converted(LockName lock, Grant grant) implements ClaimEvent {
        @Override
        public ClaimId claim() {
            return grant.claim().id();
        }
    }

    /** An administrator broke a hold. */
    record Broken(LockName lock, ClaimId claim, Reply.Broken note) implements ClaimEvent {}

    /** A holder did the work of a waiting claim. */
    record Settled(LockName lock, ClaimId claim, String result) implements ClaimEvent {}

    /** A claim has started to wait for a hold that had no waiters. */
    record Contended(LockName lock, ClaimId claim) implements ClaimEvent {}

    /** A session ended, and all its claims and holds with it. It expired if it missed its heartbeats. */
    record SessionEnded(String session, boolean expired) implements Event {}
}

package io.locker.guards;

import io.locker.api.FencingToken;

/**
 * Thrown when a guard rejects a writer because a later holder of the lock has accessed the resource. Nothing was
 * changed.
 *
 * <p>A retry with the same token is rejected again. The caller has lost its lock and must stop. If the work is still
 * needed, it should acquire the lock again and start by reading what the later holder has written.
 *
 * <p>A guard also rejects valid holds if another lock guards the same resource, or while it has the greater tokens of
 * another store. A database guard that is given the hold then says so in the message, and names the remedies.
 */
public final class StaleTokenException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final transient Offer offer;
    private final transient FencingToken seen;

    /**
     * Creates the exception.
     *
     * @param offer the rejected offer
     * @param seen the greatest token that the guard has seen, which is greater than the offered one
     */
    public StaleTokenException(Offer offer, FencingToken seen) {
        this("A later holder of the lock has accessed the resource, and nothing was changed.", offer, seen);
    }

    /**
     * Creates the exception with another explanation.
     *
     * @param explanation the beginning of the message, which goes on with the resource and the tokens
     * @param offer the rejected offer
     * @param seen the greatest token that the guard has seen, which is greater than the offered one
     */
    public StaleTokenException(String explanation, Offer offer, FencingToken seen) {
        super(explanation + " resource=" + offer.resource() + " offered=" + offer.token() + " seen=" + seen);
        this.offer = offer;
        this.seen = seen;
    }

    /**
     * Returns the resource that the writer tried to change.
     *
     * @return the name of the resource
     */
    public String resource() {
        return offer.resource();
    }

    /**
     * Returns the stale token.
     *
     * @return the token that was offered
     */
    public FencingToken offered() {
        return offer.token();
    }

    /**
     * Returns the token that caused the rejection, for messages and logs. It belongs to another holder, so offering it
     * would impersonate that holder.
     *
     * @return the greatest token that the guard has seen; if the guard has forgotten the resource, the greatest of all
     *     forgotten tokens
     */
    public FencingToken seen() {
        return seen;
    }
}

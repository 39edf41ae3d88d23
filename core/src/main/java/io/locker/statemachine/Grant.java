package io.locker.statemachine;

/**
 * A claim that was granted.
 *
 * @param token the fencing token; 0 while the grant is <i>open</i>, that is, until the revision of the write that
 *     stores it is known
 * @param since when it was granted, in microseconds of the store's clock; 0 while it is open
 */
public record Grant(Claim claim, long token, long since) {
    /** Returns whether this grant has no token yet, because the write that carries it is still pending. */
    public boolean isOpen() {
        return token == 0;
    }

    /**
     * Returns whether the client {@linkplain ClaimOrigin#isKept() keeps} this grant between holds, so that it may be
     * unused. One that has changed its mode is in use.
     */
    public boolean isKept() {
        return claim.origin().isKept() && claim.demand().isExclusive();
    }

    /** Returns this grant with the token that a process has reached by hand-overs, if that is greater. */
    public Grant withTokenAtLeast(long reached) {
        return new Grant(claim, Math.max(token, reached), since);
    }

    Grant stamped(long revisionToken, long writtenAt) {
        return isOpen() ? new Grant(claim, revisionToken, writtenAt) : this;
    }

    /** A released grant that excludes others until a store time in microseconds, even if its session ends. */
    public record LingeringGrant(Grant grant, long until) {
        /**
         * Validates the components.
         *
         * @throws IllegalArgumentException if it never ends
         */
        public LingeringGrant {
            if (until <= 0) {
                throw new IllegalArgumentException("A lingering hold must have an end time. claim="
                        + grant.claim().id());
            }
        }
    }
}

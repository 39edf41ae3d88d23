package io.locker.guards;

import io.locker.api.FencingToken;
import io.locker.api.Hold;
import io.locker.api.LockMode;
import io.locker.api.LockName;

/**
 * The resource that a writer wants to change and the token of its hold, as presented to a guard.
 *
 * <p>The resource is the name under which the guard remembers the greatest token. It is usually the name of the lock.
 * All tokens that are offered for one resource must come from the same lock, because the tokens of different locks are
 * not comparable.
 *
 * @param resource the name of the resource to change; must be a valid {@link LockName}
 * @param token the token of the hold
 */
public record Offer(String resource, FencingToken token) {

    /**
     * Validates the components.
     *
     * @param resource the name of the resource to change
     * @param token the token of the hold
     * @throws IllegalArgumentException if the resource is not a valid {@link LockName}
     */
    public Offer {
        new LockName(resource); // Validates the name.
    }

    /**
     * Creates an offer for a resource that is named by a {@link LockName}.
     *
     * @param resource the name of the resource to change
     * @param token the token of the hold
     */
    public Offer(LockName resource, FencingToken token) {
        this(resource.value(), token);
    }

    /**
     * Creates an offer from a hold, for the resource that has the same name as the lock.
     *
     * @param hold the hold; it need not be valid, because the guard checks only its token
     * @return the offer
     * @throws IllegalArgumentException if the hold is shared; see {@link #of(String, Hold)}
     */
    public static Offer of(Hold hold) {
        return of(hold.name(), hold);
    }

    /**
     * Does what {@link #of(String, Hold)} does, for a resource that is named by a {@link LockName}.
     *
     * @param resource the name of the resource
     * @param hold the hold of the lock; must not be shared
     * @return the offer
     */
    public static Offer of(LockName resource, Hold hold) {
        return of(resource.value(), hold);
    }

    /**
     * Creates an offer from a hold, for the given resource.
     *
     * @param resource the name of the resource to change
     * @param hold the hold; it need not be valid, because the guard checks only its token
     * @return the offer
     * @throws IllegalArgumentException if the resource is not a valid {@link LockName}, or the hold is shared. Shared
     *     holders may have equal tokens, so a guard cannot tell them apart
     */
    public static Offer of(String resource, Hold hold) {
        if (hold.mode() == LockMode.SHARED) {
            throw new IllegalArgumentException(
                    "A guard cannot use a shared hold or a permit; acquire the lock exclusively. resource=" + resource
                            + " name=" + hold.name());
        }
        return new Offer(resource, hold.token());
    }
}

package io.locker.testsupport.sim.world;

import io.locker.api.LockMode;
import io.locker.api.LockName;
import io.locker.statemachine.ClaimId;
import io.locker.statemachine.Grant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Checks that each token of a lock is greater than the tokens of all earlier conflicting grants. */
public final class TokenOrderCheck {
    private final LockName name;
    private final Map<LockMode, Long> greatest = new EnumMap<>(LockMode.class);
    private final Map<ClaimId, List<Long>> byClaim = new TreeMap<>();

    /**
     * Creates a check with no grants.
     *
     * @param name the lock
     */
    public TokenOrderCheck(LockName name) {
        this.name = name;
    }

    /**
     * Records grants that were issued together, and therefore do not conflict.
     *
     * @param grants the grants
     */
    public void granted(List<Grant> grants) {
        grants.forEach(this::check);
        for (Grant grant : grants) {
            greatest.merge(grant.claim().demand().mode(), grant.token(), Math::max);
            byClaim.computeIfAbsent(grant.claim().id(), id -> new ArrayList<>()).add(grant.token());
        }
    }

    private void check(Grant grant) {
        for (LockMode other : LockMode.values()) {
            boolean excludes = grant.claim().demand().mode().conflictsWith(other);
            if (excludes && grant.token() <= greatest.getOrDefault(other, 0L)) {
                throw new Violation(
                        CheckedProperty.TOKEN_ORDER,
                        "A grant's token is not greater than that of an earlier grant. name=" + name + " claim="
                                + grant.claim().id() + " token=" + grant.token() + " greatest=" + greatest.get(other));
            }
        }
    }

    /**
     * Returns the tokens that a claim received, in order.
     *
     * @param claim the claim
     * @return the tokens; the holder may not have been notified of the latest ones
     */
    public List<Long> of(ClaimId claim) {
        return byClaim.getOrDefault(claim, List.of());
    }
}

package io.locker.statemachine;

import io.locker.api.LockName;
import java.util.List;

/**
 * A request to hold a lock, from the moment it is made until it is withdrawn or the hold ends.
 *
 * @param payload work that the lock's holder may do for the claim; empty if there is none
 * @param together the other locks that are to be held at the same time or not at all (only on a log); empty for a claim
 *     on this lock alone
 */
public record Claim(ClaimId id, Demand demand, ClaimOrigin origin, String payload, List<LockName> together) {
    /**
     * Validates the components.
     *
     * @throws IllegalArgumentException if a payload is given for several locks, or a lock is named twice
     */
    public Claim {
        together = List.copyOf(together);
        if (!together.isEmpty() && !payload.isEmpty()) {
            throw new IllegalArgumentException("A claim over several locks must not have a payload. claim=" + id);
        }
        if (together.size() > 1 && together.stream().distinct().count() < together.size()) {
            throw new IllegalArgumentException("A claim must not name a lock twice. claim=" + id);
        }
    }

    /** Creates a claim on one lock, without work to merge. */
    public static Claim of(ClaimId id, Demand demand, ClaimOrigin origin) {
        return new Claim(id, demand, origin, "", List.of());
    }

    /** Returns whether this claim carries work that a holder may do while the claim waits. */
    public boolean carriesWork() {
        return !payload.isEmpty();
    }

    Claim withDemand(Demand changed) {
        return new Claim(id, changed, origin, payload, together);
    }

    Claim withTogether(List<LockName> others) {
        return new Claim(id, demand, origin, payload, others);
    }
}

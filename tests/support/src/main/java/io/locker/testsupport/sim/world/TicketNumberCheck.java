package io.locker.testsupport.sim.world;

import io.locker.api.LockName;
import io.locker.statemachine.ClaimId;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Predicate;

/** Checks the numbers that are assigned to tickets. Numbering restarts when a lock has no claims. */
public final class TicketNumberCheck {
    private final Map<LockName, Map<Long, ClaimId>> told = new HashMap<>();

    private boolean closed;

    /** Creates a check with no tickets. */
    public TicketNumberCheck() {}

    /** Disables this check, because the backend has lost entries and with them the assigned numbers. */
    public void close() {
        closed = true;
    }

    /**
     * Records that a ticket received its number.
     *
     * @param name the lock
     * @param claim the ticket's claim
     * @param number the number
     * @param isThere a predicate that tests whether a claim is currently at the lock
     */
    public void told(LockName name, ClaimId claim, long number, Predicate<ClaimId> isThere) {
        if (closed || !isThere.test(claim)) {
            return;
        }
        ClaimId before = told.computeIfAbsent(name, absent -> new HashMap<>()).put(number, claim);
        if (before != null && !before.equals(claim) && isThere.test(before)) {
            throw new Violation(
                    CheckedProperty.TICKETS,
                    "Two tickets have the same number. name=" + name + " number=" + number + " claims=" + before + ","
                            + claim);
        }
    }
}

package io.locker.tableclient;

import io.locker.service.ServiceMessage.LockDetails;
import io.locker.statemachine.ClaimId;
import io.locker.statemachine.LockState;
import io.locker.statemachine.LockTable;
import io.locker.statemachine.LockView;
import io.locker.statemachine.Reply;
import java.util.Set;
import java.util.TreeSet;

/** The status of this process's claims, from a local replica of the table or from a service's messages. */
interface ClaimStatusSource {

    /** Returns the status of a claim. */
    Reply standing(TableClaim claim);

    /** Returns whether the table may still contain the claim, its result, or the notice that its hold was broken. */
    boolean mayStand(TableClaim claim);

    /** Returns whether the backend can lose a grant that it has reported, and grant the claim again. */
    boolean mayForget();

    /** Returns whether the claim may be blocked by a kept lock. */
    boolean mayBeKept(TableClaim claim);

    /** Returns the last known number of claims ahead of this one. */
    int position(TableClaim claim);

    /** Returns the details of the claim's lock, such as its number of waiters and its attached value. */
    LockDetails lockDetails(TableClaim claim, long now);

    /** Returns all claims of the given sessions. */
    Set<ClaimId> claimsOf(Set<String> sessions);

    /** Reads the status from a local replica of the table. */
    record TableClaimStatus(LockTable table) implements ClaimStatusSource {
        @Override
        public Reply standing(TableClaim claim) {
            return table.lock(claim.name())
                    .map(lock -> lock.standing(claim.id()))
                    .orElse(Reply.UNKNOWN);
        }

        @Override
        public boolean mayStand(TableClaim claim) {
            return !(standing(claim) instanceof Reply.Unknown);
        }

        @Override
        public boolean mayForget() {
            return true;
        }

        @Override
        public boolean mayBeKept(TableClaim claim) {
            return table.lock(claim.name()).filter(LockView::hasKeptGrant).isPresent();
        }

        @Override
        public int position(TableClaim claim) {
            return table.lock(claim.name())
                    .map(lock -> lock.position(claim.id()).orElse(0))
                    .orElse(0);
        }

        @Override
        public LockDetails lockDetails(TableClaim claim, long now) {
            LockView lock = table.lock(claim.name()).orElse(null);
            return LockDetails.of(lock != null ? lock : new LockState(claim.name()), table.time());
        }

        @Override
        public Set<ClaimId> claimsOf(Set<String> sessions) {
            Set<ClaimId> claims = new TreeSet<>();
            for (LockView lock : table.locks()) {
                for (ClaimId id : lock.claims()) {
                    if (sessions.contains(id.session())) {
                        claims.add(id);
                    }
                }
            }
            return claims;
        }
    }
}

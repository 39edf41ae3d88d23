package io.locker.tableclient;

import io.locker.api.LockName;
import io.locker.service.ServiceMessage.LockDetails;
import io.locker.statemachine.ClaimId;
import io.locker.statemachine.LockState;
import io.locker.statemachine.LockTable;
import io.locker.statemachine.LockView;
import io.locker.statemachine.Reply;
import java.util.Set;
import java.util.TreeSet;

/** What is known about the claims of this process where they stand: from a table of its own, or as a service says. */
interface ClaimStatusSource {

    /** How a claim stands: at the first of its locks that knows it. */
    Reply standing(TableClaim claim);

    /** Whether something may be left of a claim. */
    boolean mayStand(TableClaim claim);

    /** Whether a grant that was told can be forgotten there, and the claim be granted once more. */
    boolean mayForget();

    /** Whether a kept grant may be in the way of a claim. */
    boolean mayBeKept(TableClaim claim);

    /** How many claims are in front of one, as far as is known. */
    int position(TableClaim claim);

    /** What else there is to know about the lock of a claim. */
    LockDetails surroundings(TableClaim claim, long now);

    /** All claims of some sessions. */
    Set<ClaimId> claimsOf(Set<String> sessions);

    /** Where there is a table. */
    record TableClaimStatus(LockTable table) implements ClaimStatusSource {
        @Override
        public Reply standing(TableClaim claim) {
            for (LockName name : claim.names()) {
                Reply standing =
                        table.lock(name).map(lock -> lock.standing(claim.id())).orElse(Reply.UNKNOWN);
                if (!(standing instanceof Reply.Unknown)) {
                    return standing;
                }
            }
            return Reply.UNKNOWN;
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
            return claim.names().stream()
                    .anyMatch(name ->
                            table.lock(name).filter(LockView::hasKeptGrant).isPresent());
        }

        @Override
        public int position(TableClaim claim) {
            return table.lock(claim.name())
                    .map(lock -> lock.position(claim.id()).orElse(0))
                    .orElse(0);
        }

        @Override
        public LockDetails surroundings(TableClaim claim, long now) {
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

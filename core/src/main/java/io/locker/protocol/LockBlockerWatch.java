package io.locker.protocol;

import io.locker.protocol.StoreLockClaims.StoreClaim;
import io.locker.statemachine.Claim;
import io.locker.statemachine.ClaimId;
import io.locker.statemachine.LockState;
import io.locker.statemachine.Reply;
import java.util.Set;
import java.util.TreeSet;

/** What the claims of one lock client make it look for in the store: who is in their way, and when to look again. */
final class LockBlockerWatch {
    private final StoreLockSettings.PollIntervals pace;
    private final ClaimIndex<StoreClaim> claims;
    private final Set<String> sessions;

    /**
     * Creates a watch over a changing set of claims.
     *
     * @param pace how often to look
     * @param claims the claims
     * @param sessions the own sessions that live
     */
    LockBlockerWatch(StoreLockSettings.PollIntervals pace, ClaimIndex<StoreClaim> claims, Set<String> sessions) {
        this.pace = pace;
        this.claims = claims;
        this.sessions = sessions;
    }

    /** Nothing here is at the store, as far as is known. */
    boolean isEmpty() {
        return claims.isEmpty();
    }

    /** The claims that hold the lock. */
    Set<ClaimId> held() {
        Set<ClaimId> held = new TreeSet<>();
        claims.present().stream().filter(claim -> claim.grant != null).forEach(claim -> held.add(claim.id));
        return held;
    }

    boolean anyWaits() {
        return claims.any(ProcessWideClaim::waits);
    }

    /** Whether a ticket lies in the inbox, whose number the next write settles. */
    boolean awaitsNumber(DecodedRecord decoded) {
        return decoded.coming().waiting() > 0
                && claims.any(claim -> claim.awaitsNumber()
                        && decoded.coming().standing(claim.id) instanceof Reply.Queued
                        && decoded.written().standing(claim.id) instanceof Reply.Unknown);
    }

    /** The sessions that have something at the lock and are neither own nor known to be dead. */
    Set<String> others(DecodedRecord decoded, Set<String> dead) {
        Set<String> others = new TreeSet<>(decoded.coming().sessions());
        others.removeAll(sessions);
        others.removeAll(dead);
        return others;
    }

    /** The sessions in front of the first claim here that waits. */
    Set<String> inTheWay(DecodedRecord decoded, Set<String> dead) {
        Set<String> inFront = new TreeSet<>();
        LockState coming = decoded.coming();
        coming.grants().forEach(grant -> inFront.add(grant.claim().id().session()));
        for (Claim claim : coming.queue()) {
            StoreClaim own = claims.at(claim.id());
            if (own != null && own.waits()) {
                break;
            }
            inFront.add(claim.id().session());
        }
        inFront.removeAll(sessions);
        inFront.removeAll(dead);
        return inFront;
    }

    /** In how many nanoseconds to look at the store without being woken. */
    long nextPollDelay(DecodedRecord decoded, boolean auditing) {
        long wait = auditing ? pace.waiting() : pace.holding();
        for (ProcessWideClaim claim : claims.present()) {
            if (claim.waits()) {
                wait = Math.min(wait, pace.waiting() * Math.min(8, 1 + Math.max(0, claim.position) / 4));
            } else if (!claim.localQueue.isEmpty()) {
                wait = Math.min(wait, pace.waiting());
            }
        }
        long change = decoded.coming().nextChange();
        if (change != 0 && decoded.record().now() != 0 && anyWaits()) {
            wait = Math.min(wait, Math.max(0, change - decoded.record().now()) * 1000 + 1_000_000);
        }
        return wait;
    }
}

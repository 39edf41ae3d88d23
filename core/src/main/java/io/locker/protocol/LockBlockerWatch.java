package io.locker.protocol;

import io.locker.protocol.StoreLockClaims.StoreClaim;
import io.locker.statemachine.Claim;
import io.locker.statemachine.ClaimId;
import io.locker.statemachine.Reply;
import java.util.Set;
import java.util.TreeSet;

/** Determines which sessions block the claims of one lock client, and when to poll the store. */
final class LockBlockerWatch {
    /** Slower polls add at most an eighth to the time that a waiter has already waited. */
    private static final int QUIET_DIVISOR = 8;

    private final StoreLockSettings.PollIntervals pace;
    private final ClaimIndex<StoreClaim> claims;
    private final Set<String> sessions;

    /** Creates a watch over a changing set of claims, given this client's live sessions. */
    LockBlockerWatch(StoreLockSettings.PollIntervals pace, ClaimIndex<StoreClaim> claims, Set<String> sessions) {
        this.pace = pace;
        this.claims = claims;
        this.sessions = sessions;
    }

    /** Whether this client has no known claims in the store. */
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

    /** Returns the position of this client's first queued claim; -1 if there is none. */
    int firstPosition() {
        int first = -1;
        for (ProcessWideClaim claim : claims.present()) {
            if (claim.phase == ProcessWideClaim.Phase.WAITING
                    && claim.position >= 0
                    && (first < 0 || claim.position < first)) {
                first = claim.position;
            }
        }
        return first;
    }

    /** Returns the sessions of other clients that hold the lock. */
    Set<String> holders(DecodedRecord decoded) {
        Set<String> holders = decoded.holders();
        holders.removeAll(sessions);
        return holders;
    }

    /** Whether a ticket is in the inbox, so that the next write fixes its number. */
    boolean awaitsNumber(DecodedRecord decoded) {
        return decoded.coming().waiting() > 0
                && claims.any(claim -> claim.awaitsNumber()
                        && decoded.coming().standing(claim.id) instanceof Reply.Queued
                        && decoded.written().standing(claim.id) instanceof Reply.Unknown);
    }

    /** Returns the sessions of other clients that have claims on the lock and are not known to be dead. */
    Set<String> others(DecodedRecord decoded, Set<String> dead) {
        Set<String> others = new TreeSet<>(decoded.coming().sessions());
        others.removeAll(sessions);
        others.removeAll(dead);
        return others;
    }

    /** Returns the sessions ahead of this client's first waiting claim. */
    Set<String> sessionsAhead(DecodedRecord decoded, Set<String> dead) {
        Set<String> inFront = holders(decoded);
        for (Claim claim : decoded.coming().queue()) {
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

    /**
     * Returns the delay until the next poll, in nanoseconds.
     *
     * @param quietFor how long the holders have not changed
     * @param quietInterval the interval to which the first waiter may slow down
     * @param latency how long the last request took
     */
    long nextPollDelay(DecodedRecord decoded, boolean auditing, long quietFor, long quietInterval, long latency) {
        long wait = auditing ? pace.waiting() : pace.holding();
        for (ProcessWideClaim claim : claims.present()) {
            if (claim.waits()) {
                long usual = pace.waiting() * Math.min(8, 1 + Math.max(0, claim.position) / 4);
                long slowest = claim.position > 0 ? 4 * quietInterval : quietInterval;
                // The polls of a long queue can overload a store. Only a waiter that gets wake-ups can afford to rest.
                long rest = pace.moving() == 0 ? Math.min(claim.position * latency, 4 * slowest) : 0;
                long quiet = Math.min(quietFor / QUIET_DIVISOR, slowest);
                wait = Math.min(wait, Math.max(usual, Math.max(quiet, rest)));
            } else if (!claim.localQueue.isEmpty()) {
                wait = Math.min(wait, Math.max(pace.waiting(), Math.min(quietFor / QUIET_DIVISOR, quietInterval)));
            }
        }
        long change = decoded.nextChange();
        if (change != 0 && decoded.record().now() != 0 && anyWaits()) {
            wait = Math.min(wait, Math.max(0, change - decoded.record().now()) * 1000 + 1_000_000);
        }
        return wait;
    }
}

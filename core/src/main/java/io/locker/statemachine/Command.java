package io.locker.statemachine;

import io.locker.api.LockMode;
import io.locker.api.LockName;
import java.util.Collections;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * One entry of the log of a {@link LockTable}.
 *
 * <p>A client's command carries a {@link RequestId} and is applied once, however often it arrives. Every command of a
 * session also counts as a heartbeat.
 */
public sealed interface Command {
    /** A command that a client sends on behalf of a session. */
    sealed interface ClientCommand extends Command {
        RequestId request();
    }

    /**
     * Identifies a client's request, so that it is applied only once.
     *
     * @param number the number of the request within the session, greater than that of any request before
     * @param done the number up to which the client has finished with its requests: their replies are discarded, and
     *     late copies of them are refused
     */
    record RequestId(String session, long number, long done) {
        /**
         * Validates the components.
         *
         * @throws IllegalArgumentException if the session id is invalid, or a number is out of range
         */
        public RequestId {
            ClaimId.checkSession(session);
            if (number <= 0 || done < 0) {
                throw new IllegalArgumentException(
                        "A request number must be positive, and done must not be negative. number=" + number + " done="
                                + done);
            }
        }
    }

    /**
     * Opens a session. Replies Done, even if it is open already, or Refused.
     *
     * @param session the id of the session, never used before
     * @param holder the name of the client, for display
     * @param lease how long the session lives without a heartbeat, in microseconds. The table only stores it, for the
     *     code that expires sessions
     */
    record OpenSession(String session, String holder, long lease) implements Command {
        /**
         * Validates the components.
         *
         * @throws IllegalArgumentException if the session id is invalid, or the lease is negative
         */
        public OpenSession {
            ClaimId.checkSession(session);
            if (lease < 0) {
                throw new IllegalArgumentException("The lease must not be negative. lease=" + lease);
            }
        }
    }

    /** Reports that a session is alive. Replies Done, or Unknown if there is no such session. */
    record Heartbeat(String session) implements Command {}

    /** Closes a session. Replies Done, or Unknown if there is no such session. */
    record CloseSession(String session) implements Command {}

    /**
     * Ends a session that was found dead, given its heartbeat count and the term at that moment. It has no effect if
     * the session has sent a heartbeat since, or the term is over. Replies Done, or else Unknown.
     */
    record ExpireSession(String session, long beat, long term) implements Command {}

    /**
     * Starts the term of a new leader, which invalidates the expiry decisions of earlier leaders. Replies Done, or
     * Unknown if this or a later term has begun already.
     */
    record NewTerm(long term) implements Command {}

    /** Advances the time of the table. Replies Done. */
    record Tick() implements Command {}

    /**
     * Raises the token counter above the tokens of entries that the log may have lost, given the current time. Replies
     * Done, or Refused if there would be too few numbers left.
     */
    record RaiseTokens(long micros) implements Command {}

    /**
     * Requests a lock and any others that the claim names. If it may wait, it queues while they are unavailable.
     * Replies Granted, Queued, Busy, Deadlock or Refused; for a claim that is known already, its current status.
     */
    record Acquire(RequestId request, LockName lock, Claim claim, boolean mayWait) implements ClientCommand {
        /**
         * Validates the components.
         *
         * @throws IllegalArgumentException if the lock is named twice
         */
        public Acquire {
            if (claim.together().contains(lock)) {
                throw new IllegalArgumentException("A claim must not name a lock twice. claim=" + claim.id());
            }
        }
    }

    /** Withdraws a claim. Replies as {@link LockState#withdraw} does, or Refused. */
    record Withdraw(RequestId request, ClaimId claim) implements ClientCommand {}

    /**
     * Releases a hold. The lock stays held for {@code atLeast} microseconds from the grant, even if the session ends; 0
     * for no minimum. Replies as {@link LockState#release} does, or Refused.
     */
    record Release(RequestId request, ClaimId claim, long atLeast) implements ClientCommand {
        /**
         * Validates the components.
         *
         * @throws IllegalArgumentException if the time is negative
         */
        public Release {
            if (atLeast < 0) {
                throw new IllegalArgumentException("The minimum hold time must not be negative. atLeast=" + atLeast);
            }
        }
    }

    /**
     * Releases one of the locks that a claim holds together. Repeating it has no effect. Replies Released, even if the
     * claim holds only other locks; Unknown if it holds nothing; or Refused.
     */
    record ReleaseOne(RequestId request, ClaimId claim, LockName lock) implements ClientCommand {}

    /**
     * Changes the mode of a hold. If that is not possible at once and it may not wait, the hold keeps its mode, and a
     * pending upgrade is cancelled. Replies as {@link LockState#convert} or {@link LockState#tryConvert} does, or
     * Deadlock or Refused.
     */
    record Convert(RequestId request, ClaimId claim, LockMode mode, boolean mayWait) implements ClientCommand {}

    /**
     * Delivers the results of waiting claims whose work the holder {@code claim} has performed for them. Replies as
     * {@link LockState#settle}, or Refused.
     */
    record Settle(RequestId request, ClaimId claim, SortedMap<ClaimId, String> results) implements ClientCommand {
        /** Copies the results, in the order of the claims. */
        public Settle(RequestId request, ClaimId claim, Map<ClaimId, String> results) {
            this(request, claim, Collections.unmodifiableSortedMap(new TreeMap<>(results)));
        }
    }

    /**
     * Attaches a value to a lock that the claim holds. Replies as {@link LockState#attach} does, or Refused.
     *
     * @param text the value; an empty text removes it
     * @param keep how long to keep the value, in microseconds; 0 for as long as the lock has a holder or a waiter
     */
    record Attach(RequestId request, ClaimId claim, String text, long keep) implements ClientCommand {
        /**
         * Validates the components.
         *
         * @throws IllegalArgumentException if the time is negative
         */
        public Attach {
            if (keep < 0) {
                throw new IllegalArgumentException("The retention time must not be negative. keep=" + keep);
            }
        }
    }

    /**
     * Breaks the holds of a lock, including the other locks that each of those claims holds. Replies Done, or Unknown
     * if it has no holder, or none with the given token.
     *
     * @param reason the explanation for the holders
     * @param token the token of the hold to break, so that no later holder is affected; 0 for any holder
     */
    record BreakHolds(LockName lock, String by, String reason, long token) implements Command {}
}

package io.locker.statemachine;

import io.locker.api.LockMode;
import io.locker.api.LockName;
import java.util.Collections;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * One entry of the log of a {@link LockTable}. A new command does not compile until every {@link Handler} handles it.
 *
 * <p>A client's command carries a {@link RequestId} and is applied once, however often it arrives. Every command of a
 * session also counts as a heartbeat.
 */
public sealed interface Command {
    /** Calls the handler's method for this kind of command. */
    <R> R dispatch(Handler<R> handler);

    /** A command that a client sends on behalf of a session. */
    sealed interface ClientCommand extends Command {
        RequestId request();
    }

    /** A visitor with one method for each kind of command. */
    interface Handler<R> {
        /** Opens a session. Replies Done, even if it is open already, or Refused. */
        R openSession(OpenSession command);

        /** Records a heartbeat. Replies Done, or Unknown if there is no such session. */
        R beat(Heartbeat command);

        /** Ends a session at its own request. Replies Done, or Unknown if there is no such session. */
        R closeSession(CloseSession command);

        /**
         * Ends a session that has missed its heartbeats, unless it has sent one since or the term is over. Replies
         * Done, or Unknown if no session meets these conditions.
         */
        R expireSession(ExpireSession command);

        /** Begins the term of a leader. Replies Done, or Unknown if this or a later term has begun already. */
        R newTerm(NewTerm command);

        /** Advances the time. Replies Done. */
        R tick(Tick command);

        /** Raises the token counter. Replies Done, or Refused if there would be too few numbers left. */
        R raiseTokens(RaiseTokens command);

        /**
         * Requests one lock, or several at once. Replies Granted, Queued, Busy, Deadlock or Refused; for a claim that
         * is known already, its current status.
         */
        R acquire(Acquire command);

        /** Removes a claim, whatever its state. Replies as {@link LockState#withdraw} does, or Refused. */
        R withdraw(Withdraw command);

        /** Ends a hold. Replies as {@link LockState#release} does, or Refused. */
        R release(Release command);

        /**
         * Ends the hold of one of several locks that are held together. Repeating it has no effect. Replies Released,
         * even if the claim holds only other locks; Unknown if it holds nothing; or Refused.
         */
        R releaseOne(ReleaseOne command);

        /**
         * Changes the mode of a hold. Replies as {@link LockState#convert} or {@link LockState#tryConvert} does, or
         * Deadlock or Refused.
         */
        R convert(Convert command);

        /** Completes waiting claims whose work a holder has done. Replies as {@link LockState#settle}, or Refused. */
        R settle(Settle command);

        /** Attaches a value to a lock. Replies as {@link LockState#attach} does, or Refused. */
        R attach(Attach command);

        /** Breaks the holds of a lock. Replies Done, or Unknown if it has no holder, or none with the given token. */
        R breakHolds(BreakHolds command);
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
     * Opens a session.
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

        @Override
        public <R> R dispatch(Handler<R> handler) {
            return handler.openSession(this);
        }
    }

    /** Reports that a session is alive. */
    record Heartbeat(String session) implements Command {
        @Override
        public <R> R dispatch(Handler<R> handler) {
            return handler.beat(this);
        }
    }

    /** Closes a session. */
    record CloseSession(String session) implements Command {
        @Override
        public <R> R dispatch(Handler<R> handler) {
            return handler.closeSession(this);
        }
    }

    /** Ends a session that was found dead, given its heartbeat count and the term at that moment. */
    record ExpireSession(String session, long beat, long term) implements Command {
        @Override
        public <R> R dispatch(Handler<R> handler) {
            return handler.expireSession(this);
        }
    }

    /** Starts the term of a new leader, which invalidates the expiry decisions of earlier leaders. */
    record NewTerm(long term) implements Command {
        @Override
        public <R> R dispatch(Handler<R> handler) {
            return handler.newTerm(this);
        }
    }

    /** Advances the time of the table. */
    record Tick() implements Command {
        @Override
        public <R> R dispatch(Handler<R> handler) {
            return handler.tick(this);
        }
    }

    /** Raises the token counter above the tokens of entries that the log may have lost, given the current time. */
    record RaiseTokens(long micros) implements Command {
        @Override
        public <R> R dispatch(Handler<R> handler) {
            return handler.raiseTokens(this);
        }
    }

    /** Requests a lock and any others that the claim names. If it may wait, it queues while they are unavailable. */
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

        @Override
        public <R> R dispatch(Handler<R> handler) {
            return handler.acquire(this);
        }
    }

    /** Withdraws a claim. */
    record Withdraw(RequestId request, ClaimId claim) implements ClientCommand {
        @Override
        public <R> R dispatch(Handler<R> handler) {
            return handler.withdraw(this);
        }
    }

    /**
     * Releases a hold. The lock stays held for {@code atLeast} microseconds from the grant, even if the session ends; 0
     * for no minimum.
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

        @Override
        public <R> R dispatch(Handler<R> handler) {
            return handler.release(this);
        }
    }

    /** Releases one of the locks that a claim holds together. */
    record ReleaseOne(RequestId request, ClaimId claim, LockName lock) implements ClientCommand {
        @Override
        public <R> R dispatch(Handler<R> handler) {
            return handler.releaseOne(this);
        }
    }

    /**
     * Changes the mode of a hold. If that is not possible at once and it may not wait, the hold keeps its mode, and a
     * pending upgrade is cancelled.
     */
    record Convert(RequestId request, ClaimId claim, LockMode mode, boolean mayWait) implements ClientCommand {
        @Override
        public <R> R dispatch(Handler<R> handler) {
            return handler.convert(this);
        }
    }

    /** Delivers the results of waiting claims whose work the holder {@code claim} has performed for them. */
    record Settle(RequestId request, ClaimId claim, SortedMap<ClaimId, String> results) implements ClientCommand {
        /** Copies the results, in the order of the claims. */
        public Settle(RequestId request, ClaimId claim, Map<ClaimId, String> results) {
            this(request, claim, Collections.unmodifiableSortedMap(new TreeMap<>(results)));
        }

        @Override
        public <R> R dispatch(Handler<R> handler) {
            return handler.settle(this);
        }
    }

    /**
     * Attaches a value to a lock that the claim holds.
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

        @Override
        public <R> R dispatch(Handler<R> handler) {
            return handler.attach(this);
        }
    }

    /**
     * Breaks the holds of a lock, including the other locks that each of those claims holds.
     *
     * @param reason the explanation for the holders
     * @param token the token of the hold to break, so that no later holder is affected; 0 for any holder
     */
    record BreakHolds(LockName lock, String by, String reason, long token) implements Command {
        @Override
        public <R> R dispatch(Handler<R> handler) {
            return handler.breakHolds(this);
        }
    }
}

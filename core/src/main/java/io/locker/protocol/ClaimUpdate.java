package io.locker.protocol;

import io.locker.api.BackendUnavailableException;
import io.locker.api.DeadlockException;
import io.locker.api.LockException;
import io.locker.api.Loss;
import io.locker.service.ServiceMessage.LockDetails;
import io.locker.statemachine.ClaimId;
import io.locker.statemachine.Grant;
import io.locker.statemachine.Reply;
import io.locker.statemachine.Reply.Refusal;

/** The result of a {@link LockOperation}, or a later change to a hold. */
public sealed interface ClaimUpdate {
    ClaimId id();

    /**
     * Returns whether a reply means that the backend did not execute the operation and changed nothing.
     *
     * @return true if the backend refused the operation, or the lock is not free
     */
    static boolean isRefusal(Reply reply) {
        if (reply instanceof Reply.Granted) {
            return false;
        }
        return switch (reply) {
            case Reply.Busy _, Reply.Deadlock _ -> true;
            case Reply.Refused refused -> refused.reason() != Refusal.SESSION_ENDED;
            case Reply.Granted _,
                    Reply.Queued _,
                    Reply.Released _,
                    Reply.Withdrawn _,
                    Reply.Converted _,
                    Reply.Broken _,
                    Reply.Settled _,
                    Reply.Done _,
                    Reply.Unknown _ -> false;
        };
    }

    /** Returns the update for an operation that the backend did not execute. */
    static ClaimUpdate refused(ClaimId id, Reply reply) {
        return switch (reply) {
            case Reply.Busy _ -> new Busy(id, false);
            case Reply.Deadlock deadlock ->
                new Failed(
                        id,
                        new DeadlockException(deadlock.cycle().stream()
                                .map(wait -> wait.actor() + " waits for "
                                        + wait.lock().value())
                                .toList()));
            case Reply.Refused refused when isRefusal(refused) -> new Refused(id, refused);
            case Reply.Granted _,
                    Reply.Queued _,
                    Reply.Refused _,
                    Reply.Released _,
                    Reply.Withdrawn _,
                    Reply.Converted _,
                    Reply.Broken _,
                    Reply.Settled _,
                    Reply.Done _,
                    Reply.Unknown _ ->
                new Failed(id, new BackendUnavailableException("The session ended before the lock was granted.", null));
        };
    }

    /**
     * The lock was granted.
     *
     * @param number the claim's queue number; 0 if that is not known for certain
     */
    record Granted(ClaimId id, Grant grant, long number, LockDetails lock) implements ClaimUpdate {}

    /**
     * The claim has a place in the queue.
     *
     * @param number the claim's queue number, which is final for a {@linkplain LockOperation.WaitMode#TICKET ticket}; 0
     *     if it waits behind another claim of this process
     * @param position the number of claims ahead of this one
     */
    record Queued(ClaimId id, long number, int position) implements ClaimUpdate {}

    /**
     * The lock is not available in the requested mode. If the claim was an acquire, it is gone.
     *
     * @param mayBeKept whether a kept grant may be the only obstacle to an acquire
     */
    record Busy(ClaimId id, boolean mayBeKept) implements ClaimUpdate {}

    /** The operation is invalid, or a limit was reached. If the claim was an acquire, it is gone. */
    record Refused(ClaimId id, Reply.Refused refusal) implements ClaimUpdate {
        /** Returns the refusal for a claim that exceeds the limit on waiters in this process. */
        public static Refused tooManyWait(ClaimId id, long limit) {
            String detail = "Too many threads and asynchronous calls of this client wait for the lock; retry later, or"
                    + " let fewer of them wait for it. limit=" + limit;
            return new Refused(id, new Reply.Refused(Reply.Refusal.LIMIT_REACHED, detail));
        }
    }

    /**
     * The store or the session failed, and the exception indicates whether anything may have been changed. If the claim
     * was an acquire, it is gone.
     */
    record Failed(ClaimId id, LockException why) implements ClaimUpdate {}

    /** The hold is released. It is {@code found} if the claim held the lock until now. */
    record Released(ClaimId id, boolean found) implements ClaimUpdate {}

    /**
     * The claim was withdrawn. If it carried work, it has received no result, but a holder that had already seen it may
     * still do the work.
     */
    record Withdrawn(ClaimId id) implements ClaimUpdate {}

    /** A holder has done the work that the claim carried. The claim is gone, and never holds the lock. */
    record Settled(ClaimId id, String result) implements ClaimUpdate {}

    /** The mode of the hold has changed. The grant has the new mode and its token. */
    record Converted(ClaimId id, Grant grant) implements ClaimUpdate {}

    /** The store no longer has the hold. */
    record Lost(ClaimId id, Loss.Reason reason, String detail) implements ClaimUpdate {
        /** The prefix of the detail when an operator has broken the lock. */
        public static final String BY_FORCE = "The lock was broken by force.";

        /** Returns the update for a hold that the backend no longer has. */
        public static Lost notFound(ClaimId id, Reply reply) {
            String detail = reply instanceof Reply.Broken broken
                    ? BY_FORCE + " by=" + asLine(broken.by()) + " why=" + asLine(broken.reason())
                    : "The backend no longer has the grant.";
            return new Lost(id, Loss.Reason.BROKEN, detail);
        }

        /** The holder logs this text, which may come from a program that uses no client, and so was not checked. */
        private static String asLine(String text) {
            return text.replaceAll("[\\p{Cc}\\p{Zl}\\p{Zp}]", "?");
        }
    }

    /** Another claim is waiting for the held lock. */
    record Contended(ClaimId id) implements ClaimUpdate {}

    /**
     * A value was attached, results were delivered, or the holds were broken.
     *
     * @param heldBack true if the results were withheld because other claims may be waiting, or if a break found no
     *     grant with its token
     */
    record Done(ClaimId id, boolean heldBack) implements ClaimUpdate {
        /** Creates the update for an operation that was executed in full. */
        public Done(ClaimId id) {
            this(id, false);
        }
    }
}

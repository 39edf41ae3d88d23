package io.locker.statemachine;

import io.locker.api.LockName;
import java.util.List;

/** The result of one operation. Effects on other claims are reported as {@linkplain Event events}. */
public sealed interface Reply {
    /** The shared instance of {@link Busy}. */
    Reply BUSY = new Busy();

    /** The shared instance of {@link Released}. */
    Reply RELEASED = new Released();

    /** The shared instance of {@link Withdrawn}. */
    Reply WITHDRAWN = new Withdrawn();

    /** The shared instance of {@link Done}. */
    Reply DONE = new Done();

    /** The shared instance of {@link Unknown}. */
    Reply UNKNOWN = new Unknown();

    /**
     * The claim holds the lock. The number is its queue number if it was granted at once; otherwise 0, because the
     * number is not stored once a claim holds the lock.
     */
    record Granted(Grant grant, long number) implements Reply {

        /** Creates the reply for a holder whose number is no longer known. */
        public Granted(Grant grant) {
            this(grant, 0);
        }
    }

    /**
     * The claim is waiting in the queue.
     *
     * @param position how many claims are in front of it; 0 for the head of the queue, and for a hold that waits to
     *     become exclusive
     * @param number the claim's queue number; claims are granted in this order. 0 for a hold that waits to become
     *     exclusive
     */
    record Queued(int position, long number) implements Reply {}

    /** The lock was not available at once, and nothing was changed. */
    record Busy() implements Reply {}

    /**
     * The operation was refused, and nothing was changed. The detail of a remembered reply is part of snapshots and of
     * the table's digest, so its wording must be the same in all releases.
     *
     * @param reason the reason, for programs
     * @param detail the reason, for people: a sentence followed by fields. Snapshots store this text
     */
    record Refused(Refusal reason, String detail) implements Reply {}

    /** The claim no longer holds the lock, or its hold lingers as requested. */
    record Released() implements Reply {}

    /** The claim is gone. */
    record Withdrawn() implements Reply {}

    /** The hold has the mode that was asked for. The grant has a new token if the hold became exclusive. */
    record Converted(Grant grant) implements Reply {}

    /** An administrator broke the hold, which had the given token, before this operation. */
    record Broken(String by, String reason, long token) implements Reply {}

    /** A holder did the work of the claim, which therefore never holds the lock. */
    record Settled(String result) implements Reply {}

    /** The operation succeeded and has no result. */
    record Done() implements Reply {}

    /** The claim, hold or session does not exist, and nothing was changed. */
    record Unknown() implements Reply {}

    /**
     * The claim was refused because waiting would cause a deadlock. Each actor of the cycle waits for the next, and the
     * last for the first.
     */
    record Deadlock(List<DeadlockStep> cycle) implements Reply {
        /** Creates an instance with a copy of the given list. */
        public Deadlock {
            cycle = List.copyOf(cycle);
        }
    }

    /** One step of a deadlock: an actor waits for a lock with a claim. */
    record DeadlockStep(String actor, ClaimId claim, LockName lock) {}

    /** Returns the refusal for a limit that was reached, with the current count. */
    static Reply limitReached(String sentence, long count) {
        return new Refused(Refusal.LIMIT_REACHED, sentence + " count=" + count);
    }

    /** The reason why an operation was refused. */
    enum Refusal {
        /** The lock is in use in another way: with modes, or as a semaphore of another size. */
        OTHER_KIND,
        /** A shared hold cannot become exclusive; only {@link io.locker.api.LockMode#UPDATE} can. */
        NOT_UPGRADABLE,
        /** A limit was reached; trying again later may succeed. */
        LIMIT_REACHED,
        /** A text or a list is longer than allowed; a retry cannot succeed. */
        TOO_LARGE,
        /** A claim on several locks requires a backend that orders all locks, such as a log. */
        NEEDS_LOG,
        /** The client has already acknowledged the reply to this request. */
        STALE,
        /** The requesting session has ended or never existed. */
        SESSION_ENDED,
        /** The claim belongs to a session other than the requesting one. */
        NOT_YOURS
    }
}

package io.locker.testsupport.sim.world;

/** The properties that the simulation checks. */
public enum CheckedProperty {
    /** A guarded resource never accepts an older token after a newer one. */
    FENCE,
    /**
     * Two conflicting holds are never valid at the same time, provided that the clocks and the store behave as
     * specified.
     */
    EXCLUSION,
    /** Tokens of grants that exclude each other strictly increase. */
    TOKEN_ORDER,
    /** Claims are granted in order of arrival. */
    FIFO,
    /** A waiting or granted claim does not vanish while its session is alive, unless it is ended explicitly. */
    NOTHING_VANISHES,
    /** A claim is in a document only because it was posted, or because its own process wrote it. */
    NOTHING_APPEARS,
    /** A session that was reported as dead stays dead. */
    DEAD_FOR_GOOD,
    /** Concurrent tickets for a lock never have the same number. */
    TICKETS,
    /** A claim is granted to its caller at most once. */
    GRANTED_ONCE,
    /** A holder is notified when its hold ends. */
    LOSS_IS_TOLD,
    /** A living process goes on closing a session that it has lost until the backend responds. */
    LOST_SESSION_CLOSED,
    /** Every operation is answered in bounded time. */
    ANSWERED,
    /** After the faults have ended, every waiter is granted the lock in bounded time. */
    LIVENESS,
    /** After the faults are healed, a lock that is free is granted at once, without waiting for a poll. */
    PROMPTNESS,
    /** A process performs a bounded number of internal hand-overs while other processes wait. */
    FAIRNESS,
    /** No state remains at the end of a run. */
    NOTHING_LEFT,
    /** An attempt is refused as busy only if the lock was held or awaited. */
    HONESTY,
    /** A state machine reports its own state correctly. */
    MACHINE,
    /** All replicas of a lock table are equal. */
    REPLICAS,
    /** A claim over several locks is granted in all of them or in none. */
    ALL_OR_NOTHING,
    /** Submitted work is done once, and its caller receives the result once. */
    MERGED,
    /** Nobody waits for himself in a circle. */
    DEADLOCK
}

package io.locker.testsupport.programs;

/** Something that a generated program may do. Each program uses a random part of the features. */
enum Feature {
    /** Takes further locks while it holds one. */
    NEST,
    SHARED,
    UPDATE,
    /** Upgrades and downgrades. */
    CONVERT,
    SEMAPHORE,
    /** Takes multi-locks. */
    ALL,
    /** Adds so many rows to some multi-locks that they need several batches. */
    LARGE_ALL,
    /** Uses the interfaces of {@code java.util.concurrent.locks}. */
    JUC,
    /** Runs on clients that keep locks. */
    KEPT,
    TICKET,
    ASYNC,
    TRY,
    TIMEOUT,
    INTERRUPT,
    CANCEL,
    POLL,
    AT_LEAST,
    MERGE,
    FLIGHT,
    /** Names its actors, so that Locker looks for deadlocks, and must find none. */
    ACTOR,
    /** Uses two leases, and so two sessions in a client. */
    LEASES,
    /** Releases the outer lock as soon as it has the inner one. */
    HAND_OVER_HAND,
    RELEASE_ASYNC,
    /** Asks for a name out of order, but waits only for a limited time. */
    BACKWARD,
    /** A thread that has finished begins again until all have finished, so an unfair queue starves a caller. */
    REPEAT
}

package io.locker.benchmarks.peers;

/** What the everyday benchmark measures in a round. Costs are those of one cycle. */
enum Figure {
    /** Cycles per second. */
    RATE,
    /** The median time from the start of a release to the next grant. */
    GAP_MILLIS,
    /** The fewest holds of a client, divided by the most. */
    FAIRNESS,
    /** The part of the grants that went to another client than the one before, in per cent. */
    HAND_OVER_PERCENT,
    REQUESTS,
    BYTES,
    ALLOCATED_BYTES,
    CLIENT_MICROS,
    SERVER_MICROS,
    /** The processor time of the client's compilers. */
    COMPILER_MICROS,
    /** The time of the client's and the server's compilers, in per cent of one processor. */
    COMPILER_PERCENT,
    /** The processor time of all threads, from the start of a JVM until it holds its first lock. */
    FIRST_LOCK_MILLIS
}

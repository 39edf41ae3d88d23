package io.locker.benchmarks.peers;

/** What the everyday benchmark measures. The last five are costs of one cycle. */
enum Figure {
    /** Cycles per second in the median round. */
    RATE,
    LEAST_RATE,
    GREATEST_RATE,
    /** The median time from the start of a release to the next grant. */
    GAP_MILLIS,
    /** The fewest holds of a process, divided by the most. */
    FAIRNESS,
    REQUESTS,
    BYTES,
    ALLOCATED_BYTES,
    CLIENT_MICROS,
    SERVER_MICROS
}

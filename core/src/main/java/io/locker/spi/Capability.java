package io.locker.spi;

/** A feature that a backend can guarantee, and that a program can require at startup. */
public enum Capability {
    /** Tokens of conflicting grants of one lock increase, even across a restart of the backend. */
    FENCED,
    /** Waiters are granted in the order in which their claims arrived. */
    FIFO,
    /** The backend supports shared mode, update mode and semaphore permits. */
    SHARED,
    /** A claim that would complete a cycle of waiting actors is refused, and the refusal lists the cycle. */
    DEADLOCK_SEARCH,
    /** The backend notifies the affected client of a change. Without this capability, waiters poll. */
    PUSH,
    /** The locks of a process that dies are freed at once, without waiting for its lease to expire. */
    CRASH_DETECTION,
    /** The backend has its own clock, which {@code holdAtLeast} and expiring values require. */
    STORE_TIME,
    /** Grants survive a restart of the backend. */
    DURABLE
}

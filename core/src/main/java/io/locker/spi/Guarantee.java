package io.locker.spi;

/** A guarantee that a finding of a {@link Checkup} can weaken. The page on guarantees describes each. */
public enum Guarantee {
    /** Promise 1: grants are linearizable, so a lock does not get two conflicting holders. */
    LINEARIZABLE,
    /** Promise 2: of two conflicting grants, the later one has the greater token. */
    TOKENS_INCREASE,
    /** A confirmed grant survives a restart of the backend. */
    DURABLE,
    /** A waiter learns of a change at once. */
    PROMPT_WAKE_UP,
    /** Clients can take locks, and renew their leases. */
    PROGRESS
}

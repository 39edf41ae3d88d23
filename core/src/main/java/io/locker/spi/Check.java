package io.locker.spi;

/** The checks of a {@link Checkup}, in the order in which they are reported. Later versions may add constants. */
public enum Check {
    /** Whether a client can connect and log in. */
    CONNECTION,
    /** Whether the server is recent enough. */
    VERSION,
    /** Whether the user has the permissions that a client needs. */
    RIGHTS,
    /** Whether a confirmed grant survives a crash or a power cut. */
    DURABILITY,
    /** Whether a confirmed grant survives a failover, and whether the replicas are healthy. */
    REPLICATION,
    /** Whether the server has room for locks, and keeps them when it runs out of room. */
    CAPACITY,
    /** Whether wake-ups reach a waiter. */
    WAKE_UPS,
    /** Whether the server's clock agrees with the client's. */
    CLOCK,
    /** Whether the certificates, and other credentials that expire, stay valid. */
    CERTIFICATE,
    /** Whether a client can take a free lock. */
    ACQUIRE,
    /** Whether a released lock passes to a waiting client. */
    HAND_OVER,
    /** Whether the address leads to one set of locks: on all its hosts, and in one store of a database. */
    EXCLUSION
}

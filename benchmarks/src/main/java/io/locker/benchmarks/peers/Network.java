package io.locker.benchmarks.peers;

import java.time.Duration;

/** How a client reaches its server. */
enum Network {
    /** Directly. */
    LOOPBACK,
    /** Through a proxy that adds {@link #DELAY} to each round trip, and counts requests and bytes. */
    DELAYED;

    static final Duration DELAY = Duration.ofMillis(1);
}

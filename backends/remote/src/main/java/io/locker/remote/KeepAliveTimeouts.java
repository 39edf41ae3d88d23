package io.locker.remote;

import io.locker.service.ServiceCall;
import io.locker.statemachine.Command;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The timeouts that detect a dead connection. A peer that has vanished silently looks like an idle one, so the client
 * pings the node periodically. It closes an unresponsive connection early enough to open another within the shortest
 * lease.
 */
final class KeepAliveTimeouts {
    private static final long SHORTEST = Duration.ofMillis(100).toNanos();

    private static final long LONGEST_LEASE_MICROS = Long.MAX_VALUE / 1_000;

    private final AtomicLong silence;

    KeepAliveTimeouts(Duration requestTimeout) {
        silence = new AtomicLong(Math.max(SHORTEST, requestTimeout.toNanos() / 2));
    }

    /** Records the lease if the call opens a session. */
    void learnLease(ServiceCall call) {
        if (call instanceof ServiceCall.ExecuteCommand carry && carry.command() instanceof Command.OpenSession open) {
            long half = Math.min(open.lease(), LONGEST_LEASE_MICROS) * 500;
            silence.accumulateAndGet(Math.max(SHORTEST, half), Math::min);
        }
    }

    /** Returns the duration of silence after which a connection is closed. */
    long limit() {
        return silence.get();
    }

    /** Returns the duration of silence after which the node is pinged. */
    long askAfter() {
        return limit() / 2;
    }

    /** Returns the interval between checks. */
    long step() {
        return limit() / 8;
    }
}

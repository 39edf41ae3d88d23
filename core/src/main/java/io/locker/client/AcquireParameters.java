package io.locker.client;

import io.locker.api.AcquireOptions;
import io.locker.api.LockName;
import io.locker.api.Waiting;
import io.locker.protocol.KeptGrant;
import io.locker.protocol.LockOperation.WaitMode;
import io.locker.statemachine.Demand;
import java.time.Duration;
import java.util.List;
import java.util.Objects;

/**
 * What an acquire asks for.
 *
 * @param name the lock
 * @param demand how much of it
 * @param options how to wait, and how to hold
 * @param waitMode how the claim waits; overridden by options that say to poll or not to wait
 * @param together the other locks of the same claim
 */
record AcquireParameters(
        LockName name, Demand demand, AcquireOptions options, WaitMode waitMode, List<LockName> together) {

    AcquireParameters {
        Objects.requireNonNull(options, "options");
    }

    AcquireParameters(LockName name, Demand demand, AcquireOptions options, WaitMode waitMode) {
        this(name, demand, options, waitMode, List.of());
    }

    boolean waits() {
        return waitMode != WaitMode.TRY
                && options.waitAtMost().filter(Duration::isZero).isEmpty();
    }

    /** Whether a try recalls a kept lock. A ticket would lose its number by that, and semaphores are never kept. */
    boolean mayRecall() {
        return waitMode != WaitMode.TICKET && demand.limit() == 0;
    }

    /** Whether its time to wait may end before a kept lock has come back. */
    boolean waitsBriefly() {
        return mayRecall()
                && options.waitAtMost()
                        .filter(longest -> longest.toNanos() < KeptGrant.IDLE)
                        .isPresent();
    }

    /** The same without waiting. */
    AcquireParameters once() {
        return new AcquireParameters(name, demand, options, WaitMode.TRY, together);
    }

    /** The same with a place in the queue, for some time. */
    AcquireParameters queuingFor(Duration longest) {
        return new AcquireParameters(
                name, demand, options.waiting(Waiting.queue()).waitAtMost(longest), WaitMode.QUEUE, together);
    }

    /** The same when a part of the time to wait has passed. */
    AcquireParameters after(long nanos) {
        if (!waits() || options.waitAtMost().isEmpty()) {
            return this;
        }
        Duration left = Duration.ofNanos(Math.max(1, options.waitAtMost().get().toNanos() - nanos));
        return new AcquireParameters(name, demand, options.waitAtMost(left), waitMode, together);
    }
}

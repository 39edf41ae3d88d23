package io.locker.spi;

import io.locker.api.DurationText;
import java.time.Duration;
import java.util.Collections;
import java.util.EnumSet;
import java.util.Objects;
import java.util.Set;

/**
 * The features of a backend, and the limits that a client needs to know.
 *
 * @param can the features that the backend guarantees
 * @param lookAgain the maximum time between two polls by a waiter, as a fallback for lost wake-ups; must be positive
 * @param maxDocument the maximum length of a lock's document, in characters; must be positive
 */
public record Capabilities(Set<Capability> can, Duration lookAgain, int maxDocument) {
    private static final Set<Capability> OF_THE_MACHINE = EnumSet.of(
            Capability.FENCED, Capability.FIFO, Capability.SHARED, Capability.DEADLOCK_SEARCH, Capability.PUSH);

    /** A client that is notified of every change never polls. */
    private static final Duration LOOK_AGAIN = Duration.ofSeconds(1);

    /**
     * Validates the components.
     *
     * @param can the features that the backend guarantees
     * @param lookAgain the maximum time between two polls by a waiter, as a fallback for lost wake-ups
     * @param maxDocument the maximum length of a lock's document, in characters
     */
    public Capabilities {
        Objects.requireNonNull(can, "can");
        Objects.requireNonNull(lookAgain, "lookAgain");
        if (lookAgain.isNegative() || lookAgain.isZero()) {
            throw new IllegalArgumentException(
                    "The polling interval must be positive. lookAgain=" + DurationText.of(lookAgain));
        }
        if (maxDocument <= 0) {
            throw new IllegalArgumentException(
                    "The maximum document size must be positive. maxDocument=" + maxDocument);
        }
        Set<Capability> copy = EnumSet.noneOf(Capability.class);
        copy.addAll(can);
        can = Collections.unmodifiableSet(copy);
    }

    /**
     * Returns the capabilities of a backend that runs on the lock state machine: a log, whose followers run it, or a
     * service.
     *
     * @param more the additional capabilities of this backend
     * @return the capabilities
     */
    public static Capabilities ofMachine(Set<Capability> more) {
        Set<Capability> can = EnumSet.copyOf(OF_THE_MACHINE);
        can.addAll(Objects.requireNonNull(more, "more"));
        return new Capabilities(can, LOOK_AGAIN, Integer.MAX_VALUE);
    }

    /**
     * Returns whether the backend has a capability.
     *
     * @param capability the capability to test
     * @return true if the backend has the capability
     */
    public boolean has(Capability capability) {
        return can.contains(Objects.requireNonNull(capability, "capability"));
    }

    /**
     * Returns a copy without the given capability.
     *
     * @param capability the capability to remove
     * @return a copy with the remaining capabilities and the same limits
     */
    public Capabilities without(Capability capability) {
        Set<Capability> others = EnumSet.noneOf(Capability.class);
        others.addAll(can);
        others.remove(Objects.requireNonNull(capability, "capability"));
        return new Capabilities(others, lookAgain, maxDocument);
    }
}

package io.locker.ui.model;

import java.time.Duration;

/**
 * The start of a hold or a wait.
 *
 * <p>The page shows a start that may be earlier with a greater-or-equal sign: the waiter was already there at the first
 * poll.
 *
 * @param nanos the start, or the first observation, on the monitor's clock
 * @param atLeast whether the real start may be much earlier
 */
public record Since(long nanos, boolean atLeast) implements Comparable<Since> {

    /** Returns the time from the start until the given moment; never negative. */
    public Duration until(long now) {
        return Duration.ofNanos(Math.max(0, now - nanos));
    }

    /** Compares two starts, ordering the earlier one first. */
    @Override
    public int compareTo(Since other) {
        return Long.signum(nanos - other.nanos);
    }
}

package io.locker.jobs;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;

/**
 * A time for which a run is scheduled.
 *
 * @param at the time
 * @param gap the time until the following tick
 */
public record Tick(Instant at, Duration gap) {
    /** No tick is offered again for longer. */
    static final Duration LONGEST_DELAY = Duration.ofHours(1);

    /** Returns the time from which the tick is no longer offered, and counts as missed. */
    Instant expiresAt() {
        return at.plus(Collections.min(List.of(gap, LONGEST_DELAY)));
    }

    Instant next() {
        return at.plus(gap);
    }
}

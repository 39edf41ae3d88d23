package io.locker.jobs.history;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;

/** A time for which a run is scheduled, and the time until the following tick. */
public record Tick(Instant at, Duration gap) {
    /** No tick is offered again for longer. */
    public static final Duration LONGEST_DELAY = Duration.ofHours(1);

    private static final Duration LONGEST_TOLERANCE = Duration.ofSeconds(1);

    /** Returns the time from which the tick is no longer offered, and counts as missed. */
    public Instant expiresAt() {
        return at.plus(Collections.min(List.of(gap, LONGEST_DELAY)));
    }

    /** Returns the time of the following tick. */
    public Instant next() {
        return at.plus(gap);
    }

    /** Returns how far outside a run or a pause this tick may be, and still have been skipped because of it. */
    Duration tolerance() {
        return Collections.min(List.of(gap.dividedBy(10), LONGEST_TOLERANCE));
    }
}

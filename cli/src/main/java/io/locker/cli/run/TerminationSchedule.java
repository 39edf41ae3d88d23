package io.locker.cli.run;

import java.time.Duration;

/**
 * When a command is ended because its lease cannot be renewed.
 *
 * @param lease how long the lock outlives this process
 * @param killAfter how long after TERM the command was promised to have
 */
record TerminationSchedule(Duration lease, Duration killAfter) {
    private static final Duration LEAST_MARGIN = Duration.ofMillis(50);
    private static final Duration GREATEST_MARGIN = Duration.ofMillis(500);
    private static final int MARGIN_DIVISOR = 10;

    /** Between KILL and the end of the lease: for the system, which has to carry it out. */
    Duration margin() {
        return least(greatest(lease.dividedBy(MARGIN_DIVISOR), LEAST_MARGIN), GREATEST_MARGIN);
    }

    /** How much of the lease is left when TERM comes: the promised time, but not more than half of the lease. */
    Duration danger() {
        return least(killAfter.plus(margin()), lease.dividedBy(2));
    }

    /** How long after TERM comes KILL, if so much of the lease is left. */
    Duration graceWithin(Duration left) {
        return greatest(least(killAfter, left.minus(margin())), Duration.ZERO);
    }

    static Duration least(Duration one, Duration other) {
        return one.compareTo(other) < 0 ? one : other;
    }

    static Duration greatest(Duration one, Duration other) {
        return one.compareTo(other) > 0 ? one : other;
    }
}

package io.locker.cli.run;

import io.locker.cli.support.CliLockerFactory;
import io.locker.protocol.SessionLifecycle;
import java.time.Duration;

/**
 * When a command is ended because its lease cannot be renewed, and what follows from that.
 *
 * @param lease how long the lock outlives this process
 * @param killAfter how long after TERM the command was promised to have
 */
record TerminationSchedule(Duration lease, Duration killAfter) {
    private static final Duration LEAST_MARGIN = Duration.ofMillis(50);
    private static final Duration GREATEST_MARGIN = Duration.ofMillis(500);
    private static final int MARGIN_DIVISOR = 10;
    /** The longest pause of a session between an attempt to renew that failed and the next. */
    private static final Duration LONGEST_PAUSE = Duration.ofSeconds(1);

    /** Between KILL and the end of the lease: for the system, which has to carry it out. */
    Duration margin() {
        return least(greatest(lease.dividedBy(MARGIN_DIVISOR), LEAST_MARGIN), GREATEST_MARGIN);
    }

    /** How much of the lease is left when TERM comes: the promised time, but not more than half of the lease. */
    Duration danger() {
        return least(killAfter.plus(margin()), lease.dividedBy(2));
    }

    /**
     * How long the backend may be away at any moment without the command being ended: it may go just before a renewal,
     * which comes every twelfth of a lease, and come back just after a request was sent that nobody will answer.
     */
    Duration outlives() {
        Duration sure = lease.minusNanos(SessionLifecycle.marginOf(lease))
                .minus(lease.dividedBy(12))
                .minus(danger())
                .minus(CliLockerFactory.requestTimeout())
                .minus(LONGEST_PAUSE);
        return greatest(sure, Duration.ZERO);
    }

    static Duration least(Duration one, Duration other) {
        return one.compareTo(other) < 0 ? one : other;
    }

    static Duration greatest(Duration one, Duration other) {
        return one.compareTo(other) > 0 ? one : other;
    }
}

package io.locker.guards.jdbc;

import io.locker.api.Hold;
import io.locker.internal.holding.HoldOrigin;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * How long one check may wait for other transactions.
 *
 * @param nanos the limit, counted from the start of the check
 * @param holds the holds whose end also ends the wait
 */
record WaitLimit(long nanos, List<Hold> holds) {
    /** Databases count their timeouts in milliseconds of 32 bits. */
    private static final Duration LONGEST = Duration.ofDays(20);

    /** The limit where no client is known. It equals a client's default request timeout. */
    static final WaitLimit DEFAULT = of(Duration.ofSeconds(5));

    static WaitLimit of(Duration atMost) {
        return new WaitLimit((atMost.compareTo(LONGEST) < 0 ? atMost : LONGEST).toNanos(), List.of());
    }

    /**
     * Returns the least of the call's wait time, the rest of each maximum hold time, and the request timeout. The wait
     * time of a try does not count, because it says only that the caller will not queue for the lock.
     *
     * @param waitTime what is left of the call's wait time; null for the wait time with which the holds were acquired
     */
    static WaitLimit of(List<Hold> holds, @Nullable Duration waitTime) {
        long nanos = LONGEST.toNanos();
        long acquiredWithin = Long.MAX_VALUE;
        for (Hold hold : holds) {
            HoldOrigin.Known known = HoldOrigin.known(hold).orElse(null);
            nanos = Math.min(nanos, known == null ? DEFAULT.nanos : known.requestLimitNanos());
            if (known != null && known.waitTimeNanos() > 0) {
                acquiredWithin = Math.min(acquiredWithin, known.waitTimeNanos());
            }
        }
        // Nothing is left of a wait time either if the call is a try, or if it has used all of it.
        boolean isTry = waitTime != null && waitTime.isZero() && acquiredWithin == Long.MAX_VALUE;
        return new WaitLimit(Math.min(nanos, waitTime == null || isTry ? acquiredWithin : of(waitTime).nanos), holds);
    }

    boolean hasHoldEnded() {
        return !holds.stream().allMatch(Hold::isValid);
    }
}

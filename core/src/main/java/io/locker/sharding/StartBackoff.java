package io.locker.sharding;

import io.locker.internal.failure.Backoff;
import io.locker.spi.TimeSource;
import java.util.concurrent.TimeUnit;

/**
 * Decides when a member whose {@code gained} or body throws may try another shard, and how long it stays out of the
 * group. A successful start ends both pauses. Only the member's thread uses it.
 *
 * <p>Trying a free shard disturbs nobody, so that pause stays short. Rejoining makes healthy members stop shards, so
 * that pause grows to minutes.
 */
final class StartBackoff {
    private static final int FAILURES_TO_LEAVE = 3;
    private static final long LONGEST_RETRY_PAUSE = TimeUnit.SECONDS.toNanos(10);
    private static final Backoff ABSENCE = Backoff.ofMillis(30_000, 300_000);

    private final TimeSource time;
    private final Backoff retry;
    private Starts seen = Starts.NONE;
    private int retries;
    private int absences;
    private long retryAt;
    private long rejoinAt;

    /** How many starts have succeeded, and how many have failed since the last of them. */
    record Starts(long successes, int failuresInARow) {
        static final Starts NONE = new Starts(0, 0);

        Starts then(boolean succeeded) {
            return succeeded ? new Starts(successes + 1, 0) : new Starts(successes, failuresInARow + 1);
        }
    }

    StartBackoff(TimeSource time, long interval) {
        this.time = time;
        retry = new Backoff(interval, LONGEST_RETRY_PAUSE);
    }

    /** Takes note of the starts so far. Several failures since the last call lengthen the pauses only once. */
    void update(Starts starts) {
        if (starts.equals(seen)) {
            return;
        }
        if (starts.successes() != seen.successes()) {
            retries = 0;
            absences = 0;
        }
        seen = starts;
        if (isFailing()) {
            retryAt = time.nanos() + retry.delay(++retries);
        }
        if (starts.failuresInARow() >= FAILURES_TO_LEAVE && !staysOut()) {
            rejoinAt = time.nanos() + ABSENCE.delay(++absences);
        }
    }

    boolean isFailing() {
        return seen.failuresInARow() > 0;
    }

    boolean mayStart() {
        return !isFailing() || time.nanos() - retryAt >= 0;
    }

    /** Returns whether the member must leave its quota to the others. */
    boolean staysOut() {
        return absences > 0 && time.nanos() - rejoinAt < 0;
    }
}

package io.locker.shedlock;

import java.time.Duration;
import net.javacrumbs.shedlock.core.LockConfiguration;

/**
 * A job's {@code lockAtMostFor} and {@code lockAtLeastFor}, within the bounds that Locker accepts.
 *
 * <p>A ShedLock job's lease covers its {@code lockAtMostFor}, because ShedLock cannot tell a job that its lock is lost.
 */
record JobTimes(Duration atMost, Duration atLeast) {
    private static final Duration SHORTEST = Duration.ofMillis(1);
    private static final Duration LONGEST = Duration.ofDays(3650);
    private static final long MARGIN_SECONDS = 4;

    static JobTimes of(LockConfiguration job) {
        Duration atMost = job.getLockAtMostFor();
        return new JobTimes(
                atMost.compareTo(SHORTEST) < 0 ? SHORTEST : capped(atMost), capped(job.getLockAtLeastFor()));
    }

    /**
     * Returns a lease that covers {@code atMost} from any moment between two heartbeats. Each lease in use costs a
     * session, so it is rounded up to one of sixteen values per doubling.
     */
    Duration lease() {
        long seconds = atMost.toSeconds() + atMost.toSeconds() / 8 + MARGIN_SECONDS;
        long step = Math.max(1, Long.highestOneBit(seconds) / 16);
        return capped(Duration.ofSeconds((seconds + step - 1) / step * step));
    }

    private static Duration capped(Duration time) {
        return time.compareTo(LONGEST) > 0 ? LONGEST : time;
    }
}

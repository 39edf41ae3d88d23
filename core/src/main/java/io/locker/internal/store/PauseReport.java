package io.locker.internal.store;

import io.locker.api.DurationText;
import io.locker.spi.Check;
import io.locker.spi.Checkup;
import io.locker.spi.Guarantee;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** What {@code locker doctor} says about the pause of grants, on any backend. */
public final class PauseReport {
    /** What follows from a lost grant where grants do not pause, with a space before it. */
    public static final String WITHOUT_PAUSE = " A lock can then have two holders.";

    private PauseReport() {}

    /**
     * Returns a sentence on what follows from a lost grant where grants pause, with a space before it.
     *
     * @param limit the parameter {@code maxGrantPause}; null if the address has none
     */
    public static String consequence(@Nullable Duration limit) {
        return limit == null
                ? " Its holder then loses the lock, and all grants pause for a lease."
                : " A lock can then have two holders, if the pause is shorter than a lease. maxGrantPause="
                        + DurationText.of(limit);
    }

    /** Reports that a backend, whose name begins the sentence, has paused its grants. */
    public static void reportRunning(Checkup checkup, String backend, Duration remaining) {
        checkup.finding(
                Check.ACQUIRE,
                backend + " grants no lock for now, because a failover or a restart may have made it forget holds that"
                        + " are still valid. remaining="
                        + DurationText.of(Duration.ofSeconds(
                                remaining.plusNanos(999_999_999).toSeconds())),
                Guarantee.PROGRESS,
                "Wait until the pause ends. To accept the risk of two holders, add maxGrantPause=0 to the address.");
    }
}

package io.locker.redis.health;

import io.locker.api.DurationText;
import io.locker.redis.topology.RedisServerInfo;
import io.locker.spi.Check;
import io.locker.spi.Checkup;
import io.locker.spi.Guarantee;
import io.locker.spi.LockRecord;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Reports on the pause of grants after a promotion or a restart, for {@code locker doctor}.
 *
 * @param limit the parameter {@code maxGrantPause}; null if the address has none
 */
record PauseExaminer(RedisServerInfo server, @Nullable Duration limit, Checkup checkup) {

    void examineIdentity() {
        if (!server.tellsIdentity()) {
            checkup.notChecked(
                    Check.DURABILITY,
                    "Redis hides its identity, so grants do not pause after a failover or a restart, and a lock can"
                            + " then have two holders. requires=run_id in INFO");
        }
    }

    /** Reports the pause that the record of any lock shows. */
    void examine(LockRecord record) {
        if (record.isPaused()) {
            Duration remaining = Duration.ofSeconds((record.pausedUntil() - record.now() + 999_999) / 1_000_000);
            checkup.finding(
                    Check.ACQUIRE,
                    "Redis grants no lock for now, because a failover or a restart may have made it forget holds that"
                            + " are still valid. remaining=" + DurationText.of(remaining),
                    Guarantee.PROGRESS,
                    "Wait until the pause ends. To accept the risk of two holders, add maxGrantPause=0 to the"
                            + " address.");
        }
    }

    /** Returns a sentence on what follows from a lost grant, with a space before it. */
    String consequence() {
        if (!server.tellsIdentity()) {
            return " A lock can then have two holders.";
        }
        return limit == null
                ? " Its holder then loses the lock, and all grants pause for a lease."
                : " A lock can then have two holders, if the pause is shorter than a lease. maxGrantPause="
                        + DurationText.of(limit);
    }
}

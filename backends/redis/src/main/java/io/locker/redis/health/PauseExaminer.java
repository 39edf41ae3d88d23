package io.locker.redis.health;

import io.locker.internal.store.PauseReport;
import io.locker.redis.topology.RedisServerInfo;
import io.locker.spi.Check;
import io.locker.spi.Checkup;
import io.locker.spi.LockRecord;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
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
            PauseReport.reportRunning(
                    checkup, "Redis", Duration.of(record.pausedUntil() - record.now(), ChronoUnit.MICROS));
        }
    }

    /** Returns a sentence on what follows from a lost grant, with a space before it. */
    String consequence() {
        return server.tellsIdentity() ? PauseReport.consequence(limit) : PauseReport.WITHOUT_PAUSE;
    }
}

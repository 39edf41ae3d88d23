package io.locker.driver;

import io.locker.api.BackendUnavailableException;
import io.locker.api.DurationText;
import io.locker.internal.failure.GrantsPaused;
import io.locker.protocol.DecodedRecord;
import io.locker.spi.LockRecord;
import io.locker.statemachine.ClaimId;
import io.locker.statemachine.Demand;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import org.jspecify.annotations.Nullable;

/**
 * A lock as its client last saw it during a {@linkplain LockRecord#pausedUntil pause} of the store's grants.
 *
 * @param readAt when the client received the record, in nanoseconds of its clock
 */
record GrantPause(DecodedRecord lock, long readAt) {
    private static final String REASON =
            "The store grants no lock for now, because a failover or a restart may have made it forget holds that are"
                    + " still valid";

    /** Returns the failure of a claim that nothing but the pause has kept from its grant; null if a holder has. */
    @Nullable
    BackendUnavailableException failureOf(ClaimId id, Demand demand, long now) {
        if (!lock.coming().holdersAdmit(id, demand)) {
            return null;
        }
        return GrantsPaused.error(
                REASON + "; wait longer, or retry after the pause. name="
                        + lock.coming().name().value() + remaining(lock.record(), now - readAt),
                timeLeft(lock.record(), now - readAt));
    }

    /** Returns the message for the log. */
    static String warning(LockRecord record) {
        return REASON + ". Waiters keep their places, and the pause ends by itself." + remaining(record, 0);
    }

    /** Rounds up to seconds, so that a caller who waits this long finds the pause over. */
    private static String remaining(LockRecord record, long nanosAgo) {
        long seconds = timeLeft(record, nanosAgo).plusNanos(999_999_999).toSeconds();
        return " remaining=" + DurationText.of(Duration.ofSeconds(seconds));
    }

    /** Returns what is left of the pause in a record that was received some time ago. The result is positive. */
    static Duration timeLeft(LockRecord record, long nanosAgo) {
        return Duration.of(Math.max(1, record.pausedUntil() - record.now() - nanosAgo / 1_000), ChronoUnit.MICROS);
    }
}

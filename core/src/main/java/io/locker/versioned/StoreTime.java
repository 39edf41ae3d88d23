package io.locker.versioned;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.locker.api.BackendUnavailableException;
import io.locker.spi.ServerClock;
import io.locker.spi.ServerClock.Reading;
import io.locker.spi.TimeSource;
import io.locker.spi.VersionedStore;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * Bounds of the server's current time, in microseconds. Whatever must not end early begins at the upper bound, and is
 * compared with the lower one. Both are 0 if the store has no clock. This class is thread-safe.
 */
final class StoreTime {
    /** The rates of two clocks differ by at most a fiftieth, as for leases. */
    private static final int DRIFT = 50;

    private static final long MAX_READING_AGE = 5_000_000_000L;

    /** The age up to which drift moves each bound by at most 10 ms. */
    private static final long PRECISE_READING_AGE = 500_000_000L;

    /** The year 2112. A later time is an error, and would use up the revisions. */
    private static final long MAX_MICROS = 1L << 52;

    private final VersionedStore store;
    private final TimeSource time;
    private final @Nullable ServerClock clock;
    private final Object mutex = new Object();

    /** The last reading, and the reading that gives the greatest lower bound since the clock last jumped. */
    @GuardedBy("mutex")
    private @Nullable Reading last;

    @GuardedBy("mutex")
    private @Nullable Reading best;

    @GuardedBy("mutex")
    private boolean hasJumped;

    @GuardedBy("mutex")
    private long jumpedAt;

    StoreTime(VersionedStore store, TimeSource time) {
        this.store = store;
        this.time = time;
        clock = store.clock().orElse(null);
    }

    boolean exists() {
        return clock != null;
    }

    /** Returns how far the lower bound can be behind the server's clock, not counting the time of a request. */
    Duration uncertainty() {
        return clock == null ? Duration.ZERO : clock.resolution().plusNanos(2 * MAX_READING_AGE / DRIFT);
    }

    /** Asks for the time unless the last reading is recent. */
    void refresh(Deadline deadline) {
        refreshSince(time.nanos() - MAX_READING_AGE, deadline);
    }

    /** Returns whether the clock's resolution matters less than the drift since a reading. */
    boolean isFine() {
        return clock != null && clock.resolution().toNanos() < MAX_READING_AGE / DRIFT;
    }

    /** Returns whether a new reading would narrow the bounds noticeably. That of a coarse clock does not. */
    boolean canNarrowBounds() {
        return clock != null && isFine() && time.nanos() - lastReading(clock).receivedAtNanos() > PRECISE_READING_AGE;
    }

    /** Asks for the time if the bounds {@linkplain #canNarrowBounds can be narrowed}. */
    void narrowBounds(Deadline deadline) {
        if (canNarrowBounds()) {
            refreshSince(time.nanos(), deadline);
        }
    }

    /** Asks for the time unless a request that was sent since {@code nanos} has shown it. Returns whether one has. */
    boolean refreshSince(long nanos, Deadline deadline) {
        if (clock != null && !hasReadingSince(clock, nanos)) {
            store.readClock(deadline.remaining());
        }
        return clock != null && hasReadingSince(clock, nanos);
    }

    private static boolean hasReadingSince(ServerClock clock, long nanos) {
        return clock.lastReading()
                .filter(reading -> reading.sentAtNanos() - nanos >= 0)
                .isPresent();
    }

    /** Returns a lower bound that goes back only if the server's clock does. */
    long earliest() {
        return clock == null ? 0 : earliest(update(clock), time.nanos());
    }

    /** Returns the lower bound by the last reading alone, which also reflects a step back within the resolution. */
    long earliestByLastReading() {
        return clock == null ? 0 : earliest(lastReading(clock), time.nanos());
    }

    long latest() {
        return clock == null ? 0 : latest(clock, lastReading(clock), time.nanos());
    }

    /** Returns whether this client has seen the server's clock jump forward within the given time. */
    boolean jumpedWithin(long nanos) {
        if (clock == null) {
            return false;
        }
        synchronized (mutex) {
            update(clock);
            return hasJumped && time.nanos() - jumpedAt < nanos;
        }
    }

    /**
     * Returns the time of day by the server's clock, or else by this machine's; 0 if it is absurd. No guarantee depends
     * on the result while the store keeps its data.
     */
    long timeOfDay() {
        long micros = clock == null ? micros(Instant.now()) : earliest();
        return micros < MAX_MICROS ? micros : 0;
    }

    /** Takes the last reading into account, and returns the best one. */
    private Reading update(ServerClock clock) {
        synchronized (mutex) {
            Reading next = lastReading(clock);
            long now = time.nanos();
            if (last != null && earliest(next, now) > latest(clock, last, now)) {
                hasJumped = true;
                jumpedAt = now;
            }
            if (best == null
                    || earliest(next, now) > earliest(best, now)
                    || latest(clock, next, now) < earliest(best, now)) {
                best = next;
            }
            last = next;
            return best;
        }
    }

    private static Reading lastReading(ServerClock clock) {
        return clock.lastReading()
                .orElseThrow(() -> BackendUnavailableException.lasting(
                        "The store declares a clock, but the server has not reported its time.", null));
    }

    private static long earliest(Reading reading, long now) {
        long elapsed = now - reading.receivedAtNanos();
        return micros(reading.serverTime()) + (elapsed - elapsed / DRIFT) / 1_000;
    }

    private static long latest(ServerClock clock, Reading reading, long now) {
        long elapsed = now - reading.sentAtNanos();
        return micros(reading.serverTime()) + (clock.resolution().toNanos() + elapsed + elapsed / DRIFT) / 1_000 + 1;
    }

    private static long micros(Instant instant) {
        long seconds = Math.clamp(instant.getEpochSecond(), 1, MAX_MICROS / 1_000_000 + 1);
        return seconds * 1_000_000 + instant.getNano() / 1_000;
    }
}

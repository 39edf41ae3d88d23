package io.locker.jobs;

import io.locker.api.LockInfo.AttachedValue;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Optional;

/**
 * The record of a success, attached to the lock: {@code locker run succeeded, started 3200 ms before this}.
 *
 * <p>The age of an attached value is counted by the store's clock from when it was attached, at the command's end. A
 * success is to be as old as its start, so the record says how long the command took, by the monotonic clock of the
 * machine where it ran.
 *
 * <p>On a backend without a clock, the record has the start by that machine's wall clock instead: {@code locker run
 * succeeded, started at 2026-03-01T03:00:00Z}. This decides only whether a run is skipped, never which client holds the
 * lock.
 */
final class OncePerRecord {
    private static final String BEFORE = "locker run succeeded, started ";
    private static final String AFTER = " ms before this";
    private static final String STARTED_AT = BEFORE + "at ";

    private OncePerRecord() {}

    /** Returns the value to attach for a command that was started {@code took} ago. */
    static String record(Duration took) {
        return BEFORE + took.toMillis() + AFTER;
    }

    /** Returns a record for a backend without a clock. */
    static String recordWithWallClock(Duration took) {
        return STARTED_AT + Instant.now().minus(took);
    }

    /** Returns how long ago the last success was started; empty if there is no value, or it says something else. */
    static Optional<Duration> age(Optional<AttachedValue> value) {
        return value.flatMap(v -> took(v.text()).map(v.age()::plus).or(() -> ageByWallClock(v.text())));
    }

    private static Optional<Duration> ageByWallClock(String text) {
        if (!text.startsWith(STARTED_AT)) {
            return Optional.empty();
        }
        try {
            return Optional.of(Duration.between(Instant.parse(text.substring(STARTED_AT.length())), Instant.now()));
        } catch (DateTimeParseException e) {
            return Optional.empty();
        }
    }

    private static Optional<Duration> took(String text) {
        if (!text.startsWith(BEFORE) || !text.endsWith(AFTER) || text.length() <= BEFORE.length() + AFTER.length()) {
            return Optional.empty();
        }
        try {
            String millis = text.substring(BEFORE.length(), text.length() - AFTER.length());
            return Optional.of(Duration.ofMillis(Long.parseLong(millis)));
        } catch (NumberFormatException e) {
            return Optional.empty();
        }
    }
}

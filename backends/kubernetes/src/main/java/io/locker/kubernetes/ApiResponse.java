package io.locker.kubernetes;

import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.Optional;

/**
 * A response of the API server, or of a proxy in front of it. A missing header is an empty string, and the body of a
 * watch that has started is empty.
 */
record ApiResponse(int status, Node body, String date, String retryAfter) {
    /** A longer pause would end holds with the default lease, whose waiters would then add to the load. */
    private static final int MAX_PAUSE_SECONDS = 10;

    boolean isSuccess() {
        return status / 100 == 2;
    }

    /** Whether the Lease is absent or has another version. A proxy's 404 and a quota's 409 say neither. */
    boolean isConditionFailure() {
        return (status == 404 || status == 409) && body.text("details", "kind").matches("leases|Lease");
    }

    /** Whether the server has forgotten the state at a list's first page, and offers to go on with the current one. */
    boolean offersNewCursor() {
        return status == 410 && !body.text("metadata", "continue").isEmpty();
    }

    boolean denies(String verb) {
        return status == 403 && body.text("message").contains(" cannot " + verb + " ");
    }

    /** For a response of {@code /readyz}. A default Role lets everybody read it, once the server has loaded that. */
    boolean isUnready() {
        return status >= 500 || denies("get path");
    }

    /** Whether the same request may well succeed a moment later. */
    boolean isRoutineError() {
        return status == 408 || status == 429 || status >= 500 || (status == 409 && !isConditionFailure());
    }

    Optional<Instant> serverTime() {
        try {
            return Optional.of(DateTimeFormatter.RFC_1123_DATE_TIME.parse(date, Instant::from));
        } catch (DateTimeParseException absent) {
            return Optional.empty();
        }
    }

    /** Returns how long the server wants to get no request. */
    Duration pause() {
        if (status >= 429 && retryAfter.matches("[0-9]{1,18}")) {
            return Duration.ofSeconds(Math.min(Long.parseLong(retryAfter), MAX_PAUSE_SECONDS));
        }
        return Duration.ofSeconds(status == 429 ? 1 : 0);
    }
}

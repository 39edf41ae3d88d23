package io.locker.ui.model;

import io.locker.api.FencingToken;
import io.locker.api.LockName;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * An entry of the timeline.
 *
 * @param when the time at which it was observed, which may be later than it happened
 * @param subject the lock and the client, or null if the entry concerns the monitor
 * @param detail a reason, an exit code or an error, or null
 */
public record Event(
        When when,
        Kind kind,
        @Nullable Subject subject,
        @Nullable String detail) {

    /** The number of an entry, its time on the monitor's clock, and the time of day for display. */
    public record When(long id, long nanos, Instant timeOfDay) {}

    /** The lock that an event concerns, with the client and the fencing token if they are known. */
    public record Subject(
            LockName lock,
            @Nullable String client,
            @Nullable FencingToken token) {}

    /** The kind of an event. */
    public enum Kind {
        GRANTED("granted"),
        /** A hold was released or has expired, or it was broken and the backend has not told that. */
        ENDED("ended, cause unknown"),
        QUEUED("queued"),
        /** A waiter left the queue and does not hold the lock. */
        LEFT("left the queue"),
        DIED("client died"),
        BROKEN("broken"),
        JOB("job finished"),
        STARTED("observing began"),
        PAUSED("observing paused"),
        UNAVAILABLE("backend unavailable"),
        RECOVERED("backend recovered");

        private final String label;

        Kind(String label) {
            this.label = label;
        }

        /** Returns the words for people. */
        public String label() {
            return label;
        }
    }
}

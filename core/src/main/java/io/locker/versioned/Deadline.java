package io.locker.versioned;

import io.locker.api.BackendUnavailableException;
import io.locker.internal.failure.Backoff;
import io.locker.spi.TimeSource;
import java.time.Duration;
import java.util.SplittableRandom;
import java.util.function.Function;

/** The time that all requests of one call share, and the back-off between its attempts. Not thread-safe. */
final class Deadline {
    private static final long MIN_PAUSE = 1_000_000L;
    private static final long MAX_PAUSE = 250_000_000L;

    /** Ends a call even on a clock that stands still. */
    private static final int MAX_CONFLICTS = 1_000;

    private final Timing timing;
    private final TimeSource time;
    private final long timeout;
    private boolean renews;
    private long end;
    private long attemptStart;
    private int conflicts;

    Deadline(Timing timing, Duration timeout) {
        this.timing = timing;
        time = timing.time();
        attemptStart = time.nanos();
        this.timeout = timeout.toNanos();
        end = attemptStart + this.timeout;
    }

    /** Returns a deadline that gives each request the whole request timeout. */
    static Deadline renewing(Timing timing) {
        Deadline deadline = new Deadline(timing, timing.requestTimeout());
        deadline.renews = true;
        return deadline;
    }

    long end() {
        return end;
    }

    void restart() {
        end = time.nanos() + timeout;
    }

    /** Sends a request with the time that remains. Repeated conflicts are no progress, and renew nothing. */
    <T> T send(Function<Duration, T> request) {
        T response = request.apply(remaining());
        if (renews && conflicts <= 1) {
            restart();
        }
        return response;
    }

    /** Returns the timeout for the next request, or throws if no time is left. */
    Duration remaining() {
        return requireTime(0);
    }

    /** Returns the time that remains, or throws unless that is more than the given nanoseconds. */
    Duration requireTime(long nanos) {
        long left = end - time.nanos();
        if (left <= nanos) {
            throw new BackendUnavailableException(
                    "The store did not complete the call within the request timeout. conflicts=" + conflicts, null);
        }
        return Duration.ofNanos(left);
    }

    /**
     * Prepares another attempt after a refused write. The first refusal usually means that a cached version was out of
     * date, so only later ones cause a pause. It is random, and grows from the duration of one attempt.
     */
    void backOff() {
        long attempt = Math.max(MIN_PAUSE, time.nanos() - attemptStart);
        backOff(new Backoff(attempt, MAX_PAUSE).delay(conflicts));
    }

    /** Prepares another attempt after a refused write, with a random pause of at most the given nanoseconds. */
    void backOff(long maxPause) {
        conflicts++;
        long now = time.nanos();
        // Seeded by the clock, so that a simulation repeats.
        long pause = new SplittableRandom(now).nextLong(1 + Math.min(maxPause, timeout / 10));
        if (conflicts > MAX_CONFLICTS || now + pause - end >= 0) {
            throw new BackendUnavailableException(
                    "The store refused every attempt to write, because other clients kept changing the key. conflicts="
                            + conflicts,
                    null);
        }
        timing.pause(pause);
        attemptStart = time.nanos();
    }
}

package io.locker.internal.failure;

/**
 * A delay that doubles with each consecutive failure, up to a maximum. The caller counts the failures.
 *
 * @param first the delay after the first failure, in nanoseconds
 * @param max the maximum delay, in nanoseconds; it also limits the first one
 */
public record Backoff(long first, long max) {

    /** Returns a back-off whose limits are given in milliseconds. */
    public static Backoff ofMillis(long first, long max) {
        return new Backoff(first * 1_000_000, max * 1_000_000);
    }

    /** Returns the delay in nanoseconds after the given number of consecutive failures; zero if there was none. */
    public long delay(int failures) {
        if (failures <= 0) {
            return 0;
        }
        int doublings = Math.min(failures - 1, Long.SIZE - 1);
        return first > (max >> doublings) ? max : first << doublings;
    }
}

package io.locker.api;

import java.time.Duration;
import java.util.Objects;

/**
 * The strategy by which a claim waits for a lock: queuing or polling.
 *
 * @param interval the pause between two polls; zero to wait in the queue
 */
public record Waiting(Duration interval) {
    private static final Waiting QUEUE = new Waiting(Duration.ZERO);

    /**
     * Validates the interval.
     *
     * @param interval the pause between two polls, from one millisecond to ten years; zero to wait in the queue
     */
    public Waiting {
        interval = Objects.requireNonNull(interval, "interval").isZero()
                ? interval
                : AcquireOptions.check("interval", interval, 1);
    }

    /**
     * Returns the default strategy: the claim joins the queue and is notified of its turn, first come, first served.
     *
     * @return the strategy
     */
    public static Waiting queue() {
        return QUEUE;
    }

    /**
     * Returns a strategy that polls the lock and leaves no trace in the store. Polling callers are not served in any
     * order, and claims in the queue take precedence.
     *
     * @param interval the pause between two polls, at least one millisecond; varied by a fifth so that callers do not
     *     all poll at once
     * @return the strategy
     */
    public static Waiting poll(Duration interval) {
        if (Objects.requireNonNull(interval, "interval").isZero()) {
            throw new IllegalArgumentException("The polling interval must be at least 1 ms. interval=0 ms");
        }
        return new Waiting(interval);
    }

    /**
     * Returns whether this strategy waits in the queue.
     *
     * @return true for the queue, false for polling
     */
    public boolean isQueue() {
        return interval.isZero();
    }
}

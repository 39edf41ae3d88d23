package io.locker.testkit;

import java.time.Duration;

/**
 * The heartbeats that a test sends manually for a session, and the checks that depend on them. A session has no
 * guarantees once it has gone without a heartbeat for its time to live, so a check that fails after that shows only
 * that the test was too slow.
 *
 * <p>Each heartbeat counts from just before it was sent. This class is not thread-safe.
 */
public final class ManualHeartbeats {
    private final Duration timeToLive;
    private long last = System.nanoTime();
    private Duration longestSilence = Duration.ZERO;

    /**
     * Creates an instance; call this before opening the session, which counts as the first heartbeat.
     *
     * @param timeToLive how long the session lives without a heartbeat
     */
    public ManualHeartbeats(Duration timeToLive) {
        this.timeToLive = timeToLive;
    }

    /**
     * Sends a heartbeat.
     *
     * @param sign an action that sends the heartbeat, waits for the response, and checks that it is the one expected
     *     for a live session
     * @throws Await.OutOfTime if a check fails after the session has gone without a heartbeat for its time to live
     */
    public void give(Runnable sign) {
        long sent = System.nanoTime();
        check(sign);
        last = sent;
    }

    /**
     * Checks a condition that must hold while the session is alive.
     *
     * @param alive the check, which throws {@link AssertionError} if it fails
     * @throws Await.OutOfTime if the check fails after the session has gone without a heartbeat for its time to live
     */
    public void check(Runnable alive) {
        try {
            alive.run();
        } catch (AssertionError failed) {
            note();
            if (longestSilence.compareTo(timeToLive) >= 0) {
                throw new Await.OutOfTime(
                        "The session sent no heartbeat for its entire time to live. silent=" + longestSilence.toMillis()
                                + "ms timeToLive=" + timeToLive,
                        failed);
            }
            throw failed;
        }
        note();
    }

    private void note() {
        Duration silent = Duration.ofNanos(System.nanoTime() - last);
        longestSilence = silent.compareTo(longestSilence) > 0 ? silent : longestSilence;
    }
}

package io.locker.testkit.fault;

import java.time.Duration;

/** Injects faults into one client of a backend. All methods may be called from any thread. */
public interface ClientFaultInjector {

    /** Cuts the client off: its calls fail at once, and no wake-up arrives. */
    void cutOff();

    /**
     * Ends {@link #cutOff()}, so that calls succeed again, and notifies the client that wake-ups may have been lost.
     */
    void reconnect();

    /**
     * Pauses the client as if its process were stopped: its timers do not run and its calls do not return, but its
     * clock keeps running.
     */
    void pause();

    /** Pauses the client like {@link #pause()} and also stops its monotonic clock, as on a suspended machine. */
    void sleep();

    /** Ends {@link #pause()} or {@link #sleep()}, and runs everything that was delayed. */
    void resume();

    /**
     * Sets whether all wake-ups are dropped.
     *
     * @param drop true to drop all wake-ups
     */
    void dropWakeUps(boolean drop);

    /**
     * Applies the next lock writes but drops their responses, so that they fail with an unknown outcome.
     *
     * @param count the number of writes to affect
     */
    void loseReplies(int count);

    /**
     * Fails the next lock writes immediately with an unknown outcome, and applies them later if still possible.
     *
     * @param count the number of writes to affect
     * @param by the delay before each write is applied
     */
    void delayWrites(int count, Duration by);

    /**
     * Returns whether a {@linkplain #delayWrites delayed} write is still pending.
     *
     * @return false unless overridden
     */
    default boolean hasLateWrites() {
        return false;
    }

    /**
     * Delays the response to every call by at least the given time, after the backend has executed the call.
     *
     * @param by the minimum delay; zero for no delay
     */
    void delayReplies(Duration by);

    /**
     * Fails the next heartbeats before they reach the backend.
     *
     * @param count the number of heartbeats to fail
     */
    void failBeats(int count);

    /**
     * Returns the numbers of calls that the client has made.
     *
     * @return the counts so far
     */
    CallCounts calls();
}

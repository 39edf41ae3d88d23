package io.locker.tableclient;

import io.locker.internal.failure.Backoff;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Decides when to open a connection to a service, when to send on it, and when it counts as dead. */
final class ServiceConnectionState {
    private static final Backoff BACKOFF = Backoff.ofMillis(20, 1_280);

    /** The state of the connection. */
    private enum State {
        NONE,
        OPENING,
        OPEN
    }

    private final long answerTimeout;
    private final RetryDelay retry;
    private final BooleanSupplier heartbeatWaits;
    private State state = State.NONE;
    private boolean wanted;

    private long heardAt;
    private int failures;

    ServiceConnectionState(long answerTimeout, BooleanSupplier heartbeatWaits, long now) {
        this.answerTimeout = answerTimeout;
        this.heartbeatWaits = heartbeatWaits;
        retry = new RetryDelay(now);
        heardAt = now;
    }

    /** Requests a connection, even if there is nothing to send yet. */
    void want() {
        wanted = true;
    }

    boolean isWanted() {
        return wanted;
    }

    boolean isOpen() {
        return state == State.OPEN;
    }

    /** Returns whether no connection is open or being opened. */
    boolean isMissing() {
        return state == State.NONE;
    }

    /** Marks a connection as being opened; returns false if there already is one or the retry delay has not passed. */
    boolean begin(long now) {
        if (state != State.NONE || now - notBefore() < 0) {
            return false;
        }
        state = State.OPENING;
        return true;
    }

    void opened(long now) {
        state = State.OPEN;
        wanted = false;
        heardAt = now;
    }

    /** Records the end of the connection, and returns how many have ended since the last response. */
    int ended(long now) {
        state = State.NONE;
        wanted = false;
        failures++;
        pause(failures, now);
        return failures;
    }

    /** Releases the connection without counting a failure; returns false while one is being opened. */
    boolean release() {
        if (state == State.OPEN) {
            state = State.NONE;
        }
        return state == State.NONE;
    }

    /** Delays sending and connecting, with a back-off for the given number of failures. */
    void pause(int times, long now) {
        retry.start(BACKOFF.delay(times), now);
    }

    boolean maySend(long now) {
        return state == State.OPEN && now - notBefore() >= 0;
    }

    long notBefore() {
        return retry.endsAt(heartbeatWaits.getAsBoolean());
    }

    void heard(long now) {
        heardAt = now;
    }

    void answered() {
        failures = 0;
    }

    /**
     * Returns when the connection counts as dead: it has been silent for too long while a response is due, or a call
     * has timed out.
     *
     * @param oldest when the oldest unanswered call was sent; null if there is none
     * @param maxSilence how long the connection may be silent
     */
    @Nullable
    Long deadAt(@Nullable Long oldest, long maxSilence) {
        if (state != State.OPEN || oldest == null) {
            return null;
        }
        long silent = (heardAt - oldest > 0 ? heardAt : oldest) + Math.min(answerTimeout, maxSilence);
        long unanswered = oldest + answerTimeout;
        return silent - unanswered < 0 ? silent : unanswered;
    }
}

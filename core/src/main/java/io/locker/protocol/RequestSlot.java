package io.locker.protocol;

import io.locker.internal.failure.Backoff;
import org.jspecify.annotations.Nullable;

/**
 * The request that a {@link StoreLockClient} has sent last.
 *
 * <p>Invariant: at most one request is in flight, and none is sent during the back-off after a failure.
 */
final class RequestSlot {
    private static final Backoff BACKOFF = Backoff.ofMillis(40, 1_000);

    private boolean inFlight;
    private @Nullable PlannedWrite plan;
    private long number;
    private long sentAt;
    private int consecutiveFailures;
    private long backoffEnd;

    RequestSlot(long now) {
        backoffEnd = now;
    }

    boolean maySend(long now) {
        return !inFlight && now - backoffEnd >= 0;
    }

    /** Remembers the plan behind the post or swap that is about to be sent. */
    void setPlan(PlannedWrite planned) {
        plan = planned;
    }

    void onSent(long requestNumber, long now) {
        inFlight = true;
        number = requestNumber;
        sentAt = now;
        if (plan != null) {
            plan.markSent();
        }
    }

    /** Frees the slot, and returns the request's plan; null if it carried no operations. */
    @Nullable
    PlannedWrite clear() {
        PlannedWrite planned = plan;
        plan = null;
        inFlight = false;
        return planned;
    }

    void onSuccess() {
        consecutiveFailures = 0;
    }

    void onFailure(long now) {
        consecutiveFailures++;
        backoffEnd = now + BACKOFF.delay(consecutiveFailures);
    }

    boolean isInFlight() {
        return inFlight;
    }

    long number() {
        return number;
    }

    long sentAt() {
        return sentAt;
    }

    int consecutiveFailures() {
        return consecutiveFailures;
    }

    long backoffEnd() {
        return backoffEnd;
    }
}

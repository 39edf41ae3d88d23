package io.locker.client;

import java.util.concurrent.atomic.AtomicInteger;

/**
 * Decides whether a multi-lock of a client asks for all its names in its first request.
 *
 * <p>That saves a round trip if the first name is free. If it is busy, it costs two: the tries, and the release of the
 * greater names. So after each such refusal, the next multi-locks of the client wait for their first name instead.
 */
final class OpeningTries {
    private static final int MOST_NAMES = 8;

    /** Callers that always collide thus waste two requests in so many multi-locks. */
    private static final int PAUSE_IN_MULTI_LOCKS = 64;

    private final AtomicInteger pause = new AtomicInteger();

    /** Is asked once for each multi-lock. A backend that does not batch allows at most eight tries at once. */
    boolean areWorthwhile(int names, int maxTries) {
        return names <= MOST_NAMES && maxTries > MOST_NAMES && pause.getAndUpdate(left -> Math.max(0, left - 1)) == 0;
    }

    void onFirstNameBusy() {
        pause.set(PAUSE_IN_MULTI_LOCKS);
    }
}

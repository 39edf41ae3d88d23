package io.locker.protocol;

/**
 * Follows how fast a lock changes hands. A waiter in a moving queue polls shortly before its turn, and need not ask
 * whether those ahead of it are dead. Times are in nanoseconds. This class is not thread-safe.
 */
final class QueueMotion {
    /** One of several holders may be dead although the queue moves. */
    private static final long HOLDER_CHECK_INTERVAL = 1_000_000_000L;

    /** The waiters that poll at the usual interval, and so find a dead holder after that time. */
    private static final int FRONT = 4;

    private final StoreLockSettings.PollIntervals pace;
    private long newestToken;
    private long movedAt;
    private long checkedAt;
    private boolean sawLife; // during this wait, the lock has changed hands or its holders were checked
    private int position = -1;
    private long positionSince;
    private long turn; // the estimated time to advance by one place

    QueueMotion(StoreLockSettings.PollIntervals pace, long now) {
        this.pace = pace;
        movedAt = now;
        checkedAt = now;
        turn = 2 * pace.moving();
    }

    /** Takes a record, and the position of this client's first waiter in it; -1 if there is none. */
    void observe(DecodedRecord decoded, int first, long now) {
        if (first >= 0) {
            long token = decoded.newestToken();
            boolean moved = token != newestToken;
            sawLife = position >= 0 && (sawLife || moved);
            movedAt = moved ? now : movedAt;
            newestToken = token;
            if (first < position) {
                turn = (turn + (now - positionSince) / (position - first)) / 2;
            }
        }
        positionSince = first == position ? positionSince : now;
        position = first;
    }

    /** Returns the delay until the next poll, which is never longer than the usual one. */
    long pollDelay(long usual, long now) {
        if (pace.moving() == 0 || position < 0) {
            return usual;
        }
        long still = Math.min(now - movedAt, 4 * usual);
        long expected = position == 0 ? still / 4 : Math.min(usual, Math.max(turn, still)) * (2L * position + 1) / 4;
        long delay = Math.min(usual, Math.max(pace.moving(), expected));
        return position < FRONT && still < pace.waiting() ? Math.min(delay, pace.waiting() - still) : delay;
    }

    boolean isMoving(long now) {
        return now - movedAt < pace.waiting();
    }

    /** Returns whether a poll should be followed by a check for dead sessions. */
    boolean isCheckDue(long now) {
        return now - checkedAt >= (isMoving(now) ? HOLDER_CHECK_INTERVAL : pace.waiting());
    }

    /** Every response postpones the poll, so a waiter in a client that keeps using the lock might never poll. */
    boolean isCheckOverdue(long now) {
        long limit = Math.max(HOLDER_CHECK_INTERVAL, 2 * pace.waiting());
        return position >= 0 && now - positionSince >= limit && now - checkedAt >= limit;
    }

    void checked(long now) {
        checkedAt = now;
        sawLife = true;
    }

    /** Returns whether the first waiter has no evidence that the holders live. */
    boolean waitsUnchecked() {
        return position >= 0 && !sawLife;
    }
}

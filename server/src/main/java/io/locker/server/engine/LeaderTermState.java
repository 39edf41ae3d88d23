package io.locker.server.engine;

/**
 * The state of a term in which this node is the leader, including the clock for its entries. That clock never goes
 * back, and advances with this node's monotonic clock. The wall clock is read only once, when the term begins.
 */
final class LeaderTermState {
    private static final long MICROS = 1_000;

    private final long term;
    private final long began;
    private final long time;
    private boolean announced;
    private long announceAt;
    private boolean serves;

    /**
     * Begins a term.
     *
     * @param now the time on the monotonic clock
     * @param time the initial time for entries, in microseconds
     */
    LeaderTermState(long term, long now, long time) {
        this.term = term;
        began = now;
        this.time = time;
        announceAt = now;
    }

    long term() {
        return term;
    }

    /** Returns the time of an entry that is made now. */
    long time(long now) {
        return time + (now - began) / MICROS;
    }

    /** Converts an entry time to the monotonic clock. */
    long monotonicTimeOf(long entryTime) {
        return began + (entryTime - time) * MICROS;
    }

    /** Returns whether the term's announcement is due, and if so marks it as sent. */
    boolean announces(long now) {
        if (announced || now - announceAt < 0) {
            return false;
        }
        announced = true;
        return true;
    }

    /** Schedules another announcement, because the last one was not appended. */
    void announceAgain(long at) {
        announced = false;
        announceAt = at;
    }

    boolean isAnnounced() {
        return announced;
    }

    long announceAt() {
        return announceAt;
    }

    /** Called when the announcement has been applied, and therefore all entries of earlier terms too. */
    void serve() {
        serves = true;
    }

    boolean serves() {
        return serves;
    }
}

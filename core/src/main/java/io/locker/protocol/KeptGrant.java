package io.locker.protocol;

import io.locker.api.FencingToken;

/**
 * One period in which a client keeps a lock between its holds: which token the next hold gets, and when the period
 * ends. To the backend, a kept grant is an ordinary hold.
 *
 * <p>Times are nanoseconds of one monotonic clock. Not safe for use by several threads.
 *
 * <p>When the client has used all 1,024 tokens of a revision, it releases and reacquires the lock in one request. It
 * fetches no revision in advance, because {@code ClaimThenVerify} and programs rely on a token having the revision that
 * {@code inspect()} shows.
 *
 * <p>Keeping lasts at most a second. That bounds the delay after a lost wake-up.
 *
 * <p>The claim's actor marks the grant as kept.
 */
public final class KeptGrant {

    /** The time without a new hold after which the period ends. */
    public static final long IDLE = 100_000_000L;

    /** The longest period. It bounds the delay of a waiter whose wake-up was lost. */
    public static final long LONGEST = 1_000_000_000L;

    /** The state of the period. */
    public enum Phase {
        /** The period needs a grant: the first one, or one with new tokens. */
        WANTED,
        /** The next hold can begin. */
        UNUSED,
        /** A hold uses the grant. */
        IN_USE,
        /** No further hold begins. */
        ENDED
    }

    private final long endsAt;
    private Phase phase = Phase.WANTED;
    private long nextToken;
    private long takenAt;

    /** Creates a period that has no grant yet. */
    public KeptGrant(long now) {
        endsAt = now + LONGEST;
        takenAt = now;
    }

    public Phase phase() {
        return phase;
    }

    /** Records the token of a new grant; returns false if the period has already ended. */
    public boolean granted(long token) {
        if (phase != Phase.WANTED) {
            return false;
        }
        phase = Phase.UNUSED;
        nextToken = token;
        return true;
    }

    /** Begins a hold and returns its token, or 0 if no hold can begin, for example after the session's deadline. */
    public long take(long now, long deadline) {
        if (phase != Phase.UNUSED || now - due() >= 0 || now - deadline >= 0) {
            return 0;
        }
        phase = Phase.IN_USE;
        takenAt = now;
        return nextToken++;
    }

    /** Ends the hold. The last token of a revision leaves the period {@link Phase#WANTED}. */
    public void release() {
        if (phase == Phase.IN_USE) {
            phase = nextToken % FencingToken.STEP == 0 ? Phase.WANTED : Phase.UNUSED;
        }
    }

    /** Ends the period and returns its last phase. An unused grant must be released; one in use stays with its hold. */
    public Phase end() {
        Phase last = phase;
        phase = Phase.ENDED;
        return last;
    }

    /** Returns when the period must end, unless a hold begins first. */
    public long due() {
        return takenAt + IDLE - endsAt < 0 ? takenAt + IDLE : endsAt;
    }
}

package io.locker.api;

import java.util.Objects;
import java.util.Optional;

/**
 * A number that identifies one grant of a lock. Of two conflicting grants, the later one has the greater token.
 *
 * <p>A holder sends its token with each change to the protected resource. The resource, or a guard in front of it,
 * rejects a token that is lower than the greatest it has seen. A holder that was paused past its lease can therefore do
 * no harm. A grant's token never changes, even after the grant is lost.
 *
 * <p>A token is a <i>revision</i> times {@value #STEP} plus the number of a <i>hand-over</i>. The backend assigns the
 * revision to the write that grants the lock, and revisions never decrease. Hand-overs are counted by a process that
 * passes a lock it holds from one of its threads to the next without contacting the backend.
 *
 * <p>Because each hand-over raises the token, a guard refuses a former holder that is a thread of the same process,
 * just as it refuses another process.
 *
 * <p>Tokens may exceed 2<sup>53</sup>. Transmit them as decimal strings wherever numbers are floating point, as in JSON
 * and JavaScript.
 *
 * @param value the number, greater than 0
 */
public record FencingToken(long value) implements Comparable<FencingToken> {
    /** The number of tokens per revision: one for the grant itself, and one for each hand-over after it. */
    public static final int STEP = 1024;

    /** The greatest revision that a token can carry, 2<sup>53</sup> - 1. */
    public static final long MAX_REVISION = Long.MAX_VALUE / STEP;

    /**
     * Creates a token from any positive number, so that a guard can compare tokens of any origin.
     *
     * @param value the number
     * @throws IllegalArgumentException if the number is not greater than 0
     */
    public FencingToken {
        if (value <= 0) {
            throw new IllegalArgumentException("A fencing token must be greater than 0. value=" + value);
        }
    }

    /**
     * Returns the token of a grant made by the write with the given revision.
     *
     * @param revision the revision, from 1 to {@link #MAX_REVISION}
     * @return the token, before any hand-over
     * @throws IllegalArgumentException if the revision is outside these limits
     */
    public static FencingToken ofRevision(long revision) {
        if (revision <= 0 || revision > MAX_REVISION) {
            throw new IllegalArgumentException(
                    "A revision must be between 1 and 9007199254740991. revision=" + revision);
        }
        return new FencingToken(revision * STEP);
    }

    /**
     * Parses a token in the format of {@link #toString()}.
     *
     * @param text the decimal digits of a token
     * @return the token
     * @throws IllegalArgumentException if the text is not the decimal form of a number greater than 0
     */
    public static FencingToken parse(String text) {
        Objects.requireNonNull(text, "text");
        try {
            return new FencingToken(Long.parseLong(text));
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException("A fencing token must be a decimal number. text=" + text, e);
        }
    }

    /**
     * Returns the revision of the write that made the grant.
     *
     * @return the revision; 0 for a token below {@link #STEP}, which was not derived from a revision
     */
    public long revision() {
        return value / STEP;
    }

    /**
     * Returns how many times the lock has been handed over within one process since the backend granted it.
     *
     * @return the number of the hand-over, from 0 (the grant itself) to 1023
     */
    public int handOver() {
        return (int) (value % STEP);
    }

    /**
     * Returns the token of the next hand-over inside the process that holds the grant.
     *
     * @return the token, greater by one; empty after hand-over 1023, when only the backend can give the next token
     */
    public Optional<FencingToken> next() {
        return handOver() == STEP - 1 ? Optional.empty() : Optional.of(new FencingToken(value + 1));
    }

    @Override
    public int compareTo(FencingToken other) {
        return Long.compare(value, Objects.requireNonNull(other, "other").value);
    }

    /** Returns the token as a decimal string, the form used in JSON. */
    @Override
    public String toString() {
        return Long.toString(value);
    }
}

package io.locker.api;

import java.time.Duration;
import java.util.Optional;

/**
 * A participant in an {@link Election}, from {@link Election#join(String, Election.Body)} until it or its client is
 * closed. Methods may be called from any thread.
 */
public interface Candidate extends AutoCloseable {

    /**
     * Returns the name of this candidate.
     *
     * @return the name with which this candidate joined
     */
    String name();

    /**
     * Returns the current leadership, if this candidate is the leader. Compares the monotonic clock with the deadline
     * each time; no I/O.
     *
     * @return the leadership; empty while the candidate waits, and as soon as the leadership is lost or given up
     */
    Optional<Leadership> leadership();

    /**
     * Waits until this candidate leads. After a timeout or an interrupt, the candidate keeps its place in the queue.
     *
     * @param timeout the maximum wait, on the client's clock; zero or less to return without waiting
     * @return the leadership; empty if the timeout elapsed or the candidate has left
     * @throws InterruptedException if the thread is interrupted while waiting
     */
    Optional<Leadership> awaitLeadership(Duration timeout) throws InterruptedException;

    /**
     * Returns whether this candidate has left the election, because it or its client was closed. No I/O.
     *
     * @return true if this candidate will never lead again
     */
    boolean hasLeft();

    /**
     * Leaves the election, and resigns if this candidate is the leader. Waits for the body to end and for the lock to
     * be released, for at most one lease plus one request timeout; a body that runs longer keeps the lock until it
     * ends. Does not wait if called from the body. If the lock is granted concurrently, it is released in the
     * background. Never throws; a second call only waits.
     */
    @Override
    void close();
}

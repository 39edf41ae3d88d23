package io.locker.api;

import java.util.Optional;

/**
 * One period in which a candidate is the leader, until it gives up or loses the leadership. An ended leadership never
 * resumes: a candidate that leads again gets a new instance. Methods may be called from any thread.
 */
public interface Leadership {

    /**
     * Returns the fencing token: greater than that of every earlier leader. No I/O.
     *
     * @return the token, to be sent along with every change
     */
    FencingToken token();

    /**
     * Returns the underlying hold, for guards and for calling {@link Hold#check()} between the steps of a long task.
     * After the candidate gives up the leadership, the hold stays valid until the body ends, so that the body can
     * finish its last step.
     *
     * @return the hold. It belongs to the election: releasing it {@linkplain #resign() resigns}, and methods that would
     *     change it throw {@link IllegalStateException}
     */
    Hold hold();

    /**
     * Publishes a value that all clients can read, such as the leader's address, replacing any previous value. The
     * value applies only while this candidate leads, and is removed just before the leadership passes on. Waits for the
     * backend for at most the client's request timeout.
     *
     * @param value the value to publish; at most 3,900 characters, without unpaired surrogates; empty for none
     * @throws IllegalArgumentException if the value is outside these limits; nothing was published
     * @throws IllegalStateException if the leadership was given up and has passed on; nothing was published
     * @throws LockLostException if the leadership was lost; nothing was published
     * @throws BackendUnavailableException if the backend could not be used; nothing was published, and a retry is safe
     * @throws OutcomeUnknownException if the outcome is unknown; the value may have been published, and a retry with
     *     the same value is safe
     */
    void publish(String value);

    /**
     * Returns how the leadership ended, or an empty result if it has not ended. Compares the monotonic clock with the
     * deadline each time; no I/O.
     *
     * @return how the leadership ended; empty while the candidate leads
     */
    Optional<LeadershipEnd> end();

    /**
     * Waits until the leadership ends. The interrupt that signals the end to the body does not cause an exception here,
     * and is cleared, so the body's remaining work is not interrupted.
     *
     * @return how the leadership ended
     * @throws InterruptedException if interrupted for any other reason; the candidate still leads
     */
    LeadershipEnd awaitEnd() throws InterruptedException;

    /**
     * Gives up the leadership. The next candidate leads when the body has ended. This candidate rejoins at the end of
     * the queue. Does not wait, and does nothing if the leadership has already ended.
     */
    void resign();

    /**
     * Gives up the leadership in favor of a waiting candidate. Each of the other candidates yields to the successor
     * once. If the successor has left in the meantime, the next in line leads. If it has died, the hand-over is delayed
     * until its lease expires. The hand-over waits until this leader's body has ended. Close this candidate before the
     * client is closed or the process exits, because the successor is recorded only after the body has ended.
     *
     * <p>Checks with one request to the backend that the candidate is waiting, and does not wait for it to take over.
     *
     * @param candidate the name of the next leader; if several candidates have this name, the first in the queue is
     *     chosen
     * @return false if the leadership had already ended or no such candidate is waiting, in which case nothing was
     *     changed
     * @throws BackendUnavailableException if the backend did not respond; nothing was changed and a retry is safe
     */
    boolean handOver(String candidate);
}

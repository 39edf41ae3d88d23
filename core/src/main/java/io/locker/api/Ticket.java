package io.locker.api;

import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * A place in the queue of a lock, taken without waiting for the lock.
 *
 * <p>The ticket's number comes from a counter of the lock, which increases by one per claim and restarts when the lock
 * has no holder or waiter. A number is final once it has been returned: no other current ticket of the lock has it.
 * Numbers order the tickets of one queue; they are not fencing tokens. Methods may be called from any thread.
 */
public interface Ticket extends AutoCloseable {

    /**
     * Returns the number of this ticket. No I/O.
     *
     * @return the number, from 1
     */
    long number();

    /**
     * Returns how many claims were ahead of this ticket when the queue was last seen. No I/O, except that a service
     * backend is queried.
     *
     * @return the number of claims; 0 if this ticket is next or has the lock
     */
    int position();

    /**
     * Returns the holders of the lock when the queue was last seen. No I/O, except that a service backend is queried.
     *
     * @return the holders
     */
    List<LockInfo.Holder> holdersInFront();

    /**
     * Returns a future that completes with the hold when the lock is granted. Cancelling or completing it is equivalent
     * to {@link #cancel()}. It completes exceptionally with a {@link LockException} if the session ends while waiting,
     * and with {@link java.util.concurrent.CancellationException} when cancelled.
     *
     * @return the same future each time
     */
    CompletableFuture<Hold> onTurn();

    /**
     * Waits until the lock is granted.
     *
     * @return the hold
     * @throws InterruptedException if interrupted while waiting; the ticket stays in the queue
     * @throws LockException as for {@link #onTurn()}
     * @throws IllegalStateException if the call would block the client's callback thread; the ticket stays in the queue
     * @throws java.util.concurrent.CancellationException if the ticket was already cancelled or closed
     */
    Hold await() throws InterruptedException;

    /**
     * Gives up the place in the queue. If the lock has been granted but the caller has not taken the hold, releases it.
     * A second call does nothing.
     */
    void cancel();

    /** Cancels this ticket, unless its hold has already been handed to the caller. */
    @Override
    void close();
}

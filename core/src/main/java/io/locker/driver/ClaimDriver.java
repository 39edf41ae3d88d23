package io.locker.driver;

import io.locker.api.LockInfo;
import io.locker.protocol.LockOperation;
import io.locker.statemachine.Claim;
import java.util.List;
import java.util.function.BooleanSupplier;

/** Who carries out the operations about a claim, on the threads that want them. */
public interface ClaimDriver {

    /** Takes an operation about a claim that has its handle here. */
    void want(LockOperation operation);

    /**
     * Withdraws a claim that has not been answered; one that has is left as it is.
     *
     * @param timeIsUp whether the backend, if it has not said anything about the claim yet, still does so once, and
     *     grants it or not
     */
    void withdrawUnlessAnswered(ClaimHandle handle, boolean timeIsUp);

    /** Nobody needs updates about this claim any more. */
    void forget(ClaimHandle handle);

    /** Waits until a thread that is handing out the updates of one answer has handed out all of them. No I/O. */
    void awaitDelivery();

    /**
     * Talks to the backend on this thread until there is nothing to ask, somebody else does, or the caller has what it
     * came for; what is left then goes on on another thread.
     */
    void drive(BooleanSupplier satisfied);

    /** Does the same on another thread. */
    void driveLater();

    /** Who else was at the lock when this client saw it last. */
    LockInfo others(ClaimHandle handle);

    /**
     * The claims that wait with work at a lock that is held, in order, with those of this client. A service is asked;
     * it may show only the first of very many.
     */
    List<Claim> waitingWork(ClaimHandle holder);

    /** Whether {@link #waitingWork} asks the backend each time. */
    default boolean asksForWaitingWork() {
        return false;
    }

    /** How many claims are in front of one that waits, as far as is known. */
    int position(ClaimHandle handle);
}

package io.locker.driver;

import io.locker.api.LockException;
import io.locker.api.LockInfo;
import io.locker.protocol.ClaimUpdate;
import io.locker.protocol.LockOperation;
import io.locker.statemachine.Claim;
import io.locker.statemachine.Demand;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Executes the operations on a claim, on the threads that submit them. */
public interface ClaimDriver {

    /** Submits an operation on a claim whose handle belongs to this driver. */
    void want(LockOperation operation);

    /**
     * Withdraws a claim unless it has already been granted or refused.
     *
     * @param timeIsUp whether to wait for the backend's first response, which may still grant the claim
     */
    void withdrawUnlessAnswered(ClaimHandle handle, boolean timeIsUp);

    /** Stops delivering updates for a claim. */
    void forget(ClaimHandle handle);

    /** Waits until all updates of the response that is being dispatched have been delivered. No I/O. */
    void awaitDelivery();

    /**
     * Sends requests on this thread until none is left, another thread takes over, or {@code satisfied} returns true.
     * Any remaining requests are sent on another thread.
     */
    default void drive(BooleanSupplier satisfied) {
        drive(satisfied, () -> false);
    }

    /** Does the same, but begins no request on this thread once {@code late} returns true. */
    void drive(BooleanSupplier satisfied, BooleanSupplier late);

    /** Returns the last failure of a request since the given time, to explain a timeout; null if there was none. */
    @Nullable
    LockException failureSince(long time);

    /**
     * Returns the failure of a claim or an upgrade that was not granted only because the backend has paused its grants;
     * otherwise null. Does not block.
     */
    default @Nullable LockException failureByPause(ClaimHandle handle, Demand demand) {
        return null;
    }

    /**
     * Returns the future for which the caller of a release waits: the end of the claim. If the backend does not recover
     * from outages, the future also completes when the next request fails.
     */
    default CompletableFuture<ClaimUpdate> endOrOutage(ClaimHandle handle) {
        return handle.end();
    }

    /** Sends the pending requests on another thread. */
    void driveLater();

    /** Returns the other holders and waiters of the lock, as this client last saw them. */
    LockInfo others(ClaimHandle handle);

    /**
     * Returns the waiting claims that carry work for a held lock, in order, including those of this client. On a
     * service this takes a request, and a long list may be truncated.
     */
    List<Claim> waitingWork(ClaimHandle holder);

    /** Returns whether each call of {@link #waitingWork} sends a request to the backend. */
    default boolean asksForWaitingWork() {
        return false;
    }

    /** Returns the last known number of claims ahead of a waiting claim. */
    int position(ClaimHandle handle);
}

package io.locker.testsupport.sim.world;

import io.locker.api.LockName;
import io.locker.protocol.LockOperation;
import io.locker.statemachine.Claim;
import io.locker.statemachine.ClaimId;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The simulated process of a caller, which accepts operations and delivers updates to the caller. */
public interface CallerProcess {

    /**
     * Returns the number that identifies this process.
     *
     * @return the number, which is never reused
     */
    int number();

    /**
     * Returns the underlying process, which can freeze and crash.
     *
     * @return the host
     */
    SimProcess host();

    /**
     * Returns the session for new claims.
     *
     * @return a live session, or null if there is none, in which case one is opened
     */
    @Nullable
    ClientSession session();

    /**
     * Submits an operation on behalf of a caller.
     *
     * @param name the lock
     * @param operation the operation
     * @param caller the caller that receives the updates about the operation
     */
    void want(LockName name, LockOperation operation, Caller caller);

    /**
     * Submits an operation for a claim with work. Only the {@linkplain #listen listener} receives the updates about it.
     *
     * @param name the lock
     * @param operation the operation
     */
    void submit(LockName name, LockOperation operation);

    /**
     * Registers a listener that receives all updates and session losses, in addition to the callers.
     *
     * @param listener the listener
     */
    void listen(ClaimListener listener);

    /**
     * Finds the claims that wait with work behind a hold of this process.
     *
     * @param name the lock
     * @param found a callback that receives the claims, immediately or later; it is never called if a service does not
     *     respond
     */
    void readWaitingWork(LockName name, Consumer<List<Claim>> found);

    /**
     * Returns whether {@link #readWaitingWork} queries the backend on every call.
     *
     * @return true for a service
     */
    default boolean asksForWaitingWork() {
        return false;
    }

    /**
     * Returns the current network delay for a message from this process.
     *
     * @return nanoseconds, or {@link NetworkLink#NEVER}
     */
    long delay();

    /**
     * Collects several operations before sending any of them. This matters only if it changes the requests.
     *
     * @param operations an action that calls {@link #want} for each operation
     */
    default void inOneStep(Runnable operations) {
        operations.run();
    }

    /**
     * Redirects the updates about a claim to another caller.
     *
     * @param claim the claim
     * @param caller the caller that receives the updates from now on
     */
    void hears(ClaimId claim, Caller caller);

    /**
     * Returns the callers of this process.
     *
     * @return all callers
     */
    List<Caller> callers();
}

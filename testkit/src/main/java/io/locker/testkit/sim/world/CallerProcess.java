package io.locker.testkit.sim.world;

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
     * @return its number, never used again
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
     * @return a living session; null while there is none, and then one is opened
     */
    @Nullable
    ClientSession session();

    /**
     * Submits an operation on behalf of a caller.
     *
     * @param name the lock
     * @param operation what is wanted
     * @param caller who hears the updates about it
     */
    void want(LockName name, LockOperation operation, Caller caller);

    /**
     * Submits an operation for a claim with work. Only the {@linkplain #listen listener} hears the updates about it.
     *
     * @param name the lock
     * @param operation what is wanted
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
     * @param found takes them, at once or later; never if a service does not answer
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
     * Collects several operations before sending any of them. That matters only where it changes the requests.
     *
     * @param operations calls {@link #want} for each
     */
    default void inOneStep(Runnable operations) {
        operations.run();
    }

    /**
     * Redirects the updates about a claim to another caller.
     *
     * @param claim the claim
     * @param caller who hears them from now on
     */
    void hears(ClaimId claim, Caller caller);

    /**
     * Returns the callers of this process.
     *
     * @return all of them
     */
    List<Caller> callers();
}

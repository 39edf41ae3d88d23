package io.locker.testkit.sim.world;

import io.locker.api.LockName;
import io.locker.protocol.LockOperation;
import io.locker.statemachine.Claim;
import io.locker.statemachine.ClaimId;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The process that a caller is a thread of: it takes operations and tells the caller the updates. */
public interface CallerProcess {

    /**
     * Returns which process it is.
     *
     * @return its number, never used again
     */
    int number();

    /**
     * Returns the process as a thing that freezes and crashes.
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
     * Takes an operation.
     *
     * @param name the lock
     * @param operation what is wanted
     * @param caller who hears the updates about it
     */
    void want(LockName name, LockOperation operation, Caller caller);

    /**
     * Takes an operation about a claim with work. Only the {@linkplain #listen listener} hears the updates about it.
     *
     * @param name the lock
     * @param operation what is wanted
     */
    void submit(LockName name, LockOperation operation);

    /**
     * Has all updates and all losses of sessions told to a listener, beside the callers.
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
     * Says whether {@link #readWaitingWork} asks the backend each time.
     *
     * @return true for a service
     */
    default boolean asksForWaitingWork() {
        return false;
    }

    /**
     * Returns how long a message of this process takes now.
     *
     * @return nanoseconds, or {@link NetworkLink#NEVER}
     */
    long delay();

    /**
     * Takes several operations before it sends any of them. That matters only where it changes the requests.
     *
     * @param operations calls {@link #want} for each
     */
    default void inOneStep(Runnable operations) {
        operations.run();
    }

    /**
     * Has the updates about a claim told to another caller.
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

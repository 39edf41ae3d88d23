package io.locker.testkit.sim.world;

import io.locker.api.LockName;
import io.locker.protocol.LockOperation;
import io.locker.statemachine.ClaimId;
import java.util.List;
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

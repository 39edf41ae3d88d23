package io.locker.testsupport.sim.world;

import io.locker.api.LockName;
import io.locker.statemachine.ClaimId;
import io.locker.testsupport.sim.world.HoldChecker.Holding;
import java.util.List;

/** A caller's view of its simulated world, to which the caller reports the responses that it receives. */
public interface CallerEnvironment {

    /**
     * Returns the event scheduler of the world.
     *
     * @return the scheduler
     */
    EventScheduler timeline();

    /**
     * Returns the trace of the world.
     *
     * @return the trace
     */
    Trace trace();

    /**
     * Returns the time to live of sessions.
     *
     * @return nanoseconds
     */
    long lease();

    /**
     * Returns the behaviour of the callers.
     *
     * @return their habits
     */
    CallerHabits habits();

    /**
     * Returns the locks of the world.
     *
     * @return at least one lock
     */
    List<LockSpec> locks();

    /**
     * Returns the checker that tracks all holds.
     *
     * @return the checker
     */
    HoldChecker holds();

    /**
     * Returns whether a bug is planted.
     *
     * @param bug the bug
     * @return true if the bug is planted
     */
    boolean has(PlantedBug bug);

    /**
     * Returns whether the backend has its own clock.
     *
     * @return true if the backend has a clock, so that a hold can linger
     */
    boolean hasTime();

    /**
     * Returns whether holds have a maximum hold time.
     *
     * @return false unless overridden
     */
    default boolean limitsHolds() {
        return false;
    }

    /**
     * Returns whether the faults have ended.
     *
     * @return true if the faults have ended
     */
    boolean isHealed();

    /**
     * Returns whether callers must stop starting new operations.
     *
     * @return true if all callers must finish
     */
    boolean isDraining();

    /**
     * Records that a caller was notified of a grant.
     *
     * @param holding the hold
     * @param client its process
     */
    void granted(Holding holding, CallerProcess client);

    /**
     * Records that a caller received a hold from another caller in its process, without a claim of its own.
     *
     * @param holding the hold
     * @param client its process
     */
    void handedOn(Holding holding, CallerProcess client);

    /**
     * Records that a caller was notified that a lock is busy.
     *
     * @param name the lock
     * @param claim the claim
     * @param askedAt the true time of the request
     */
    void busy(LockName name, ClaimId claim, long askedAt);

    /**
     * Records that a caller received the number of its ticket.
     *
     * @param name the lock
     * @param claim the claim
     * @param number the number
     */
    void numbered(LockName name, ClaimId claim, long number);

    /**
     * Sends a write to the resource that a lock protects.
     *
     * @param client the process that writes
     * @param holding the hold whose token accompanies the write
     */
    void write(CallerProcess client, Holding holding);
}

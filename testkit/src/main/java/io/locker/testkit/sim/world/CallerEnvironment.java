package io.locker.testkit.sim.world;

import io.locker.api.LockName;
import io.locker.statemachine.ClaimId;
import io.locker.testkit.sim.world.HoldChecker.Holding;
import java.util.List;

/** What a caller knows of the world it lives in, and whom it tells what it was told. */
public interface CallerEnvironment {

    /**
     * Returns the time.
     *
     * @return the timeline
     */
    EventScheduler timeline();

    /**
     * Returns what happened.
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
     * Returns what callers are like.
     *
     * @return their habits
     */
    CallerHabits habits();

    /**
     * Returns what there is to lock.
     *
     * @return at least one lock
     */
    List<LockSpec> locks();

    /**
     * Returns all that callers hold.
     *
     * @return the ledger
     */
    HoldChecker holds();

    /**
     * Returns whether a bug is planted.
     *
     * @param bug the bug
     * @return whether it is
     */
    boolean has(PlantedBug bug);

    /**
     * Returns whether the backend has a time of its own.
     *
     * @return whether a hold can linger
     */
    boolean hasTime();

    /**
     * Returns whether the faults are over.
     *
     * @return whether they are
     */
    boolean isHealed();

    /**
     * Returns whether no new operations are to come up.
     *
     * @return whether everybody finishes
     */
    boolean isDraining();

    /**
     * Takes that a caller was told of a grant.
     *
     * @param holding the hold
     * @param client its process
     */
    void granted(Holding holding, CallerProcess client);

    /**
     * Takes that a caller was handed a hold by another one of its process, without a claim of its own.
     *
     * @param holding the hold
     * @param client its process
     */
    void handedOn(Holding holding, CallerProcess client);

    /**
     * Takes that a caller was told that a lock is not free.
     *
     * @param name the lock
     * @param claim the claim
     * @param askedAt when it asked, in true time
     */
    void busy(LockName name, ClaimId claim, long askedAt);

    /**
     * Takes that a caller was told the number of its ticket.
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
     * @param holding the hold with whose token it writes
     */
    void write(CallerProcess client, Holding holding);
}

package io.locker.testsupport.sim.world;

import io.locker.api.LockMode;
import io.locker.api.LockName;
import io.locker.statemachine.Demand;

/**
 * The specification of a lock in a simulation.
 *
 * @param name its name
 * @param kind the way in which the lock is used
 * @param permits how many permits it has, if it is a semaphore
 */
public record LockSpec(LockName name, Kind kind, int permits) {
    private static final int MOST_PERMITS = 3;

    /** The way in which a lock is used. */
    public enum Kind {
        /** Exclusive holds only. */
        MUTEX,
        /** All modes, and changes between them. */
        READ_WRITE,
        /** Permits. */
        SEMAPHORE
    }

    /**
     * Returns a random lock.
     *
     * @param number the number in the name of the lock
     * @param dice the random number generator
     * @return the lock
     */
    public static LockSpec of(int number, SeededRandom dice) {
        Kind kind = dice.chance(500) ? Kind.MUTEX : Kind.values()[dice.below(Kind.values().length)];
        return new LockSpec(new LockName("lock-" + number), kind, dice.below(MOST_PERMITS) + 1);
    }

    /**
     * Creates a lock for exclusive holds only.
     *
     * @return the lock
     */
    public static LockSpec mutex() {
        return new LockSpec(new LockName("lock-0"), Kind.MUTEX, 1);
    }

    Demand demand(SeededRandom dice) {
        if (kind == Kind.SEMAPHORE) {
            return Demand.permits(dice.below(permits) + 1, permits);
        }
        if (kind == Kind.MUTEX) {
            return Demand.exclusive();
        }
        int chance = dice.below(10);
        if (chance < 4) {
            return Demand.of(LockMode.SHARED);
        }
        return Demand.of(chance < 7 ? LockMode.UPDATE : LockMode.EXCLUSIVE);
    }

    boolean hasModes() {
        return kind != Kind.SEMAPHORE;
    }

    boolean isReadWrite() {
        return kind == Kind.READ_WRITE;
    }
}

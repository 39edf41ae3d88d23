package io.locker.testkit.sim.world;

import io.locker.protocol.LockOperation;

/**
 * The behaviour of the callers in a world. Times are in nanoseconds, chances in a thousand.
 *
 * @param pace how long they take
 * @param impatient how many claims are withdrawn if they wait too long
 * @param breaks how often somebody breaks a lock by force
 * @param together how many claims are over several locks
 * @param nested how often a holder wants another lock while it holds one
 */
public record CallerHabits(Pace pace, int impatient, int breaks, int together, int nested) {
    private static final int MOST_WORKS = 3;
    private static final int ALWAYS = Integer.MAX_VALUE;
    private static final long HECTIC = 8 * EventScheduler.MILLI;

    /**
     * The maximum delays of a caller, and its number of operations.
     *
     * @param thinks between two operations
     * @param holds between two acts of a holder
     * @param waits for a grant, if impatient
     * @param operations how often a caller wants a lock at all
     */
    public record Pace(long thinks, long holds, long waits, int operations) {}

    /**
     * Returns random habits.
     *
     * @param dice chance
     * @return habits of callers that want one lock at a time
     */
    public static CallerHabits of(SeededRandom dice) {
        if (dice.chance(150)) {
            return new CallerHabits(new Pace(HECTIC, HECTIC, HECTIC, ALWAYS), dice.below(900), 0, 0, 0);
        }
        Pace pace = new Pace(
                dice.between(1, 200) * EventScheduler.MILLI,
                dice.between(1, dice.chance(250) ? 500 : 40) * EventScheduler.MILLI,
                dice.between(1, 400) * EventScheduler.MILLI,
                dice.chance(200) ? 1 + dice.below(8) : ALWAYS);
        return new CallerHabits(pace, dice.below(400), dice.chance(200) ? dice.below(60) : 0, 0, 0);
    }

    /**
     * Returns random habits for callers that hold a lock for longer than a lease.
     *
     * @param dice chance
     * @return habits of callers that want one lock at a time
     */
    public static CallerHabits ofLongHolders(SeededRandom dice) {
        Pace pace = new Pace(
                dice.between(1, 50) * EventScheduler.MILLI,
                dice.between(1_000, 3_000) * EventScheduler.MILLI,
                dice.between(500, 3_000) * EventScheduler.MILLI,
                ALWAYS);
        return new CallerHabits(pace, dice.below(200), 0, 0, 0);
    }

    /**
     * Returns a copy of these habits with a random chance of requesting several locks.
     *
     * @param dice chance
     * @return the same habits of callers that may want several locks
     */
    public CallerHabits withSeveral(SeededRandom dice) {
        return new CallerHabits(pace, impatient, breaks, dice.below(400), dice.below(300));
    }

    /** In a quarter of the worlds, callers retry as a real client does. In the others they move on to other claims. */
    boolean retries() {
        return pace.waits / EventScheduler.MILLI % 4 == 1;
    }

    long think(SeededRandom dice) {
        return dice.between(0, pace.thinks);
    }

    long hold(SeededRandom dice) {
        return dice.between(0, pace.holds);
    }

    long patience(SeededRandom dice) {
        return dice.between(0, pace.waits);
    }

    int works(SeededRandom dice) {
        return dice.below(MOST_WORKS + 1);
    }

    LockOperation.WaitMode waitMode(SeededRandom dice) {
        int chance = dice.below(10);
        if (chance < 2) {
            return LockOperation.WaitMode.TRY;
        }
        return chance < 8 ? LockOperation.WaitMode.QUEUE : LockOperation.WaitMode.TICKET;
    }
}

package io.locker.testsupport.sim.world;

import io.locker.protocol.LockOperation;

/**
 * The behaviour of the callers in a world. Times are in nanoseconds, and probabilities are in thousandths.
 *
 * @param pace the delays and the number of operations
 * @param impatient the probability that a claim is withdrawn if it waits too long
 * @param breaks the probability that a caller breaks a lock
 * @param together the probability that a claim covers several locks
 * @param nested the probability that a holder requests another lock
 */
public record CallerHabits(Pace pace, int impatient, int breaks, int together, int nested) {
    private static final int MOST_WORKS = 3;
    private static final int ALWAYS = Integer.MAX_VALUE;
    private static final long HECTIC = 8 * EventScheduler.MILLI;

    /**
     * The maximum delays of a caller, and its number of operations.
     *
     * @param thinks the maximum delay between two operations
     * @param holds the maximum delay between two actions of a holder
     * @param waits the maximum time that an impatient caller waits for a grant
     * @param operations the total number of times that a caller requests a lock
     */
    public record Pace(long thinks, long holds, long waits, int operations) {}

    /**
     * Returns random habits.
     *
     * @param dice the random number generator
     * @return habits of callers that request one lock at a time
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
     * @param dice the random number generator
     * @return habits of callers that request one lock at a time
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
     * @param dice the random number generator
     * @return the copy, whose callers may request several locks
     */
    public CallerHabits withSeveral(SeededRandom dice) {
        return new CallerHabits(pace, impatient, breaks, dice.below(400), dice.below(300));
    }

    /** In a quarter of the worlds, callers retry as a real client does. In the others they move on to other claims. */
    boolean retries() {
        return pace.waits / EventScheduler.MILLI % 4 == 1;
    }

    /** Returns how long a caller that retries waits for the backend to decide a try. */
    long requestTimeout() {
        return pace.waits;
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

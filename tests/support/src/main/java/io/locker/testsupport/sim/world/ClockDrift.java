package io.locker.testsupport.sim.world;

/**
 * The drift of the clocks in a world.
 *
 * @param most the maximum drift in either direction, in parts per million
 * @param extreme whether every clock has the maximum drift, fast or slow
 */
public record ClockDrift(int most, boolean extreme) {

    /**
     * Returns a random drift for one clock.
     *
     * @param dice the random number generator
     * @return the drift in parts per million; positive if the clock runs fast, negative if slow
     */
    public long of(SeededRandom dice) {
        if (extreme) {
            return dice.chance(500) ? most : -most;
        }
        return dice.between(-most, most);
    }
}

package io.locker.testkit.sim.world;

/**
 * The drift of the clocks in a world.
 *
 * @param most by how many millionths they run fast or slow at most
 * @param extreme whether each of them runs as fast or as slow as it can
 */
public record ClockDrift(int most, boolean extreme) {

    /**
     * Returns a random drift for one clock.
     *
     * @param dice chance
     * @return by how many millionths it runs fast; negative if slow
     */
    public long of(SeededRandom dice) {
        if (extreme) {
            return dice.chance(500) ? most : -most;
        }
        return dice.between(-most, most);
    }
}

package io.locker.testsupport.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.testsupport.sim.world.CheckedProperty;
import io.locker.testsupport.sim.world.PlantedBug;
import io.locker.testsupport.sim.world.Violation;
import java.util.EnumSet;
import java.util.Set;

/**
 * A search for a planted bug, with the kind of world that contains it and the checks that may detect it.
 *
 * @param bug the bug
 * @param world the kind of world that contains the bug
 * @param finders the checks that may detect the bug first
 */
public record PlantedBugSearch(PlantedBug bug, SimulatedBackendKind world, Set<CheckedProperty> finders) {
    private static final int MOST_SEEDS = 2_000;

    /**
     * Creates a search.
     *
     * @param bug the bug
     * @param world the kind of world that contains the bug
     * @param first a check that may detect the bug first
     * @param others further such checks
     * @return the search
     */
    public static PlantedBugSearch of(
            PlantedBug bug, SimulatedBackendKind world, CheckedProperty first, CheckedProperty... others) {
        return new PlantedBugSearch(bug, world, EnumSet.of(first, others));
    }

    /**
     * Runs successive seeds until the bug is detected; fails if it is never detected, or is detected by an unexpected
     * check.
     */
    public void run() {
        runFrom(0);
    }

    /**
     * Searches the same seeds in another order, to save time on a rare bug.
     *
     * @param first the seed that is likely to find it
     */
    public void runFrom(long first) {
        for (long tried = 0; tried < MOST_SEEDS; tried++) {
            long seed = (first + tried) % MOST_SEEDS;
            Simulation simulation = new Simulation(world, seed, EnumSet.of(bug));
            RuntimeException failure = simulation.run().failure();
            if (failure != null) {
                System.out.println("plantedBug=" + bug + " world=" + world + " seed=" + seed + " failure=" + failure);
                assertThat(failure)
                        .as(simulation::report)
                        .isInstanceOfSatisfying(
                                Violation.class,
                                violation -> assertThat(violation.checker())
                                        .as(simulation::report)
                                        .isIn(finders));
                return;
            }
        }
        assertThat(this).as("No seed below " + MOST_SEEDS + " finds the bug.").isNull();
    }

    @Override
    public String toString() {
        return bug + " in " + world;
    }
}

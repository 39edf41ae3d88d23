package io.locker.testkit.sim;

import io.locker.testkit.sim.world.PlantedBug;
import io.locker.testkit.sim.world.SimulatedWorld;
import java.util.Set;

/** The kind of backend that the clients of a simulated world use. */
public interface SimulatedBackendKind {

    /**
     * Returns the name of this kind.
     *
     * @return a name in capitals
     */
    String name();

    /**
     * Returns the module whose tests replay worlds of this kind.
     *
     * @return its directory
     */
    String module();

    /**
     * Returns the test that replays worlds of this kind by a {@link SimulationReplay}.
     *
     * @return the name of its class
     */
    String replayTest();

    /**
     * Creates a world.
     *
     * @param seed what all that happens follows from
     * @param bugs what is wrong in it on purpose
     * @param keepsText whether its trace is kept as text
     * @return the world, before anything has happened
     */
    SimulatedWorld open(long seed, Set<PlantedBug> bugs, boolean keepsText);
}

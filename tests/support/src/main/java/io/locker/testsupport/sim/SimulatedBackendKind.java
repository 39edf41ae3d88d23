package io.locker.testsupport.sim;

import io.locker.testsupport.sim.world.PlantedBug;
import io.locker.testsupport.sim.world.SimulatedWorld;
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
     * @param seed the seed that determines the whole run
     * @param bugs the bugs to plant
     * @param keepsText whether its trace is kept as text
     * @return the world, which has not run yet
     */
    SimulatedWorld open(long seed, Set<PlantedBug> bugs, boolean keepsText);
}

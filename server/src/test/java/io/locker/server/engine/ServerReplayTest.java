package io.locker.server.engine;

import io.locker.testsupport.sim.Simulation;
import io.locker.testsupport.sim.SimulationReplay;
import java.io.IOException;
import org.junit.jupiter.api.Test;

/** Replays a seed of the simulation with the lock server. */
final class ServerReplayTest {

    @Test
    void replaysASeed() throws IOException {
        SimulationReplay.run((seed, bugs) -> new Simulation(SimulatedServerKind.SERVER, seed, bugs));
    }
}

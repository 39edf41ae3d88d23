package io.locker.server.engine;

import io.locker.testsupport.sim.SimulatedBackendKind;
import io.locker.testsupport.sim.table.ServiceWorld;
import io.locker.testsupport.sim.world.PlantedBug;
import io.locker.testsupport.sim.world.SimulatedWorld;
import java.util.Set;

/** The kind of simulated backend in which clients use the lock server. */
enum SimulatedServerKind implements SimulatedBackendKind {
    /** One to three production server nodes on a simulated log. */
    SERVER;

    @Override
    public String module() {
        return "server";
    }

    @Override
    public String replayTest() {
        return "ServerReplayTest";
    }

    @Override
    public SimulatedWorld open(long seed, Set<PlantedBug> bugs, boolean keepsText) {
        return new ServiceWorld(seed, bugs, keepsText, SimulatedCluster::new);
    }
}

package io.locker.testsupport.sim;

import io.locker.testsupport.sim.Simulation.Kind;
import java.io.IOException;
import org.junit.jupiter.api.Test;

/** Replays a seed in the world of {@code -Dlocker.sim.world}, or in that which the seed stands for. */
final class ReplayTest {

    @Test
    void replaysASeed() throws IOException {
        SimulationReplay.run((seed, bugs) -> {
            String world = System.getProperty("locker.sim.world", Kind.of(seed).name());
            return new Simulation(Kind.valueOf(world), seed, bugs);
        });
    }
}

package io.locker.testsupport.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.testsupport.sim.world.PlantedBug;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.stream.Collectors;

/**
 * The replay that {@link Simulation#replayCommand} runs. It replays the seed of {@code -Dlocker.sim.seed}, or a default
 * seed, with the bugs of {@code -Dlocker.sim.bugs}, and writes the full trace to {@code target/simulation.txt}.
 */
public final class SimulationReplay {
    private static final Path FILE = Path.of("target", "simulation.txt");

    private SimulationReplay() {}

    /**
     * Replays the simulation, and fails if it detects a violation.
     *
     * @param worlds a function that creates the simulation for a seed and a set of planted bugs
     * @throws IOException if the trace cannot be written
     */
    public static void run(BiFunction<Long, Set<PlantedBug>, Simulation> worlds) throws IOException {
        Simulation simulation = worlds.apply(Long.getLong("locker.sim.seed", 7), bugs());

        Files.createDirectories(FILE.toAbsolutePath().getParent());
        Files.write(FILE, simulation.replay().trace());
        String report = simulation.report();
        if (System.getProperty("locker.sim.seed") != null) {
            System.out.println(report + "\nWritten to " + simulation.kind().module() + "/" + FILE);
        }

        assertThat(simulation.run().isGood()).as(report).isTrue();
    }

    private static Set<PlantedBug> bugs() {
        return Arrays.stream(System.getProperty("locker.sim.bugs", "").split(","))
                .filter(name -> !name.isEmpty())
                .map(PlantedBug::valueOf)
                .collect(Collectors.toCollection(() -> EnumSet.noneOf(PlantedBug.class)));
    }
}

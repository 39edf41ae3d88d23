package io.locker.server.engine;

import static io.locker.server.engine.SimulatedServerKind.SERVER;
import static org.assertj.core.api.Assertions.assertThat;

import io.locker.testkit.DetectsKnownFault;
import io.locker.testsupport.Repetitions;
import io.locker.testsupport.sim.Simulation;
import io.locker.testsupport.sim.SimulationBatch;
import io.locker.testsupport.sim.SimulationBatch.Tally;
import io.locker.testsupport.sim.world.PlantedBug;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Runs the simulation with the production server and client, and checks that no invariant is violated. */
@Tag("alone")
@Tag("scales")
final class ServerSimulationTest {
    private static final long SEEDS = Repetitions.of(100, 500, 5_000);
    private static final int SHOWN = 3;

    /**
     * The hash of the first seeds' runs, which is the same on every Java version. If the server, its client or the
     * simulation changes, replace it with the value that this test reports.
     */
    private static final long HASH = 2665302561564097917L;

    private static Simulation world(long seed) {
        return new Simulation(SERVER, seed, EnumSet.noneOf(PlantedBug.class));
    }

    @Test
    @DetectsKnownFault("A11")
    @Timeout(value = 1, unit = TimeUnit.HOURS) // for the seeds of the full build
    void noInvariantIsViolated() {
        long start = System.nanoTime();
        Tally tally = new SimulationBatch(Repetitions.firstSeed(), SEEDS, ServerSimulationTest::world).run();
        System.out.println(tally.summary(Duration.ofNanos(System.nanoTime() - start)));

        List<String> reports = tally.bad().stream()
                .limit(SHOWN)
                .map(seed -> world(seed).report())
                .toList();
        assertThat(tally.bad()).as(String.join("\n\n", reports)).isEmpty();
        assertThat(tally.counts().grants()).isGreaterThan(5 * SEEDS);
        assertThat(tally.counts().faults()).isGreaterThan(5 * SEEDS);
    }

    @Test
    void aSeedGivesTheSameRunOnEveryJavaVersion() {
        assertThat(new SimulationBatch(0, 50, ServerSimulationTest::world).run().hash())
                .isEqualTo(HASH);
    }

    @Test
    void theManualSaysHowToReplayASeed() throws IOException {
        String page = Files.readString(Path.of("..", "docs", "contribute", "testing.md"));

        assertThat(page.replaceAll("\\\\\n +", "")).contains(world(4711).replayCommand());
    }
}

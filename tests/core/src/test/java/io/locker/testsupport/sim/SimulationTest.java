package io.locker.testsupport.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.testsupport.Repetitions;
import io.locker.testsupport.sim.SimulationBatch.Tally;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Whole worlds from many seeds: nothing happens in any of them that must not. */
@Tag("alone")
@Tag("scales")
final class SimulationTest {
    private static final long FIRST_SEED = Repetitions.firstSeed();
    private static final long SEEDS = Repetitions.of(400, 1_000, 40_000);
    private static final int SHOWN = 3;

    @Nested
    class ManySeeds {

        @Test
        @Timeout(value = 1, unit = TimeUnit.HOURS) // for the seeds of the full build
        void variedRunsViolateNoInvariant() {
            long start = System.nanoTime();
            Tally tally = new SimulationBatch(FIRST_SEED, SEEDS).run();
            System.out.println(tally.summary(Duration.ofNanos(System.nanoTime() - start)));

            List<String> reports = tally.bad().stream()
                    .limit(SHOWN)
                    .map(seed -> new Simulation(seed).report())
                    .toList();
            assertThat(tally.bad()).as(String.join("\n\n", reports)).isEmpty();
            assertThat(tally.counts().grants()).isGreaterThan(SEEDS * 10);
            assertThat(tally.counts().faults()).isGreaterThan(SEEDS);
            assertThat(tally.counts().nanos())
                    .isGreaterThan(SEEDS * Duration.ofMillis(2_400).toNanos());
        }
    }

    @Nested
    class OneSeed {
        /**
         * What the first seeds amount to, on every Java. A change of the protocol, the machine or the worlds changes
         * it; take over what this test says then.
         */
        private static final long HASH = 6729623839740085752L;

        private static final SimulationBatch FIRST = new SimulationBatch(0, 200);

        @Test
        void givesTheSameRunEachTime() {
            assertThat(FIRST.run().hash()).isEqualTo(FIRST.run().hash());
        }

        @Test
        void givesTheSameRunOnEveryJava() {
            assertThat(FIRST.run().hash()).isEqualTo(HASH);
        }

        @ParameterizedTest
        @ValueSource(longs = {1, 4})
        void givesTheSameRunWhenItIsReplayed(long seed) {
            Simulation simulation = new Simulation(seed);

            assertThat(simulation.replay().hash()).isEqualTo(simulation.run().hash());
            assertThat(simulation.replay().trace())
                    .isEqualTo(simulation.replay().trace());
            assertThat(simulation.run().trace()).isEmpty();
        }

        @Test
        void givesAnotherRunThanTheNext() {
            assertThat(new Simulation(1).run().hash())
                    .isNotEqualTo(new Simulation(2).run().hash());
        }
    }
}

package io.locker.testsupport.races;

import io.locker.testsupport.Repetitions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs the matrix of races on an ordinary JVM.
 *
 * <p>The test pauses threads at random. CI runs each scenario twice, and {@code -Pfull} 20 times. A failure names its
 * scenario and seed. The seed fixes the variant but not the order of the threads, so explore that scenario with
 * {@code tests/schedules/explore}.
 */
@Tag("ci")
@Tag("scales")
final class RaceStressTest {
    @ParameterizedTest
    @MethodSource("io.locker.testsupport.races.Scenario#all")
    void theClientKeepsItsPromises(Scenario scenario) {
        long first = Long.getLong("locker.sim.first", 0);
        for (int round = 0; round < Repetitions.of(1, 2, 20); round++) {
            long seed = first + round;
            scenario.run(seed, new RandomPauses(seed));
        }
    }
}

package io.locker.server.raft.membership;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.server.raft.membership.LostDiskSimulation.Bug;
import io.locker.testkit.DetectsKnownFault;
import io.locker.testsupport.Repetitions;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Simulates votes, logs and lost disks, and checks that committed entries survive the loss of single nodes' data. */
@Tag("scales")
final class LostDiskSimulationTest {
    private static final int SEEDS = Repetitions.of(200, 400, 5_000);
    private static final int SEEDS_TO_FIND_A_BUG = 1_000;

    @Test
    @DetectsKnownFault("A17")
    void noCommittedEntryIsLost() {
        int commits = 0;
        int takenIn = 0;
        long first = Repetitions.firstSeed();
        for (long seed = first; seed < first + SEEDS; seed++) {
            LostDiskSimulation world = new LostDiskSimulation(seed, null);
            assertThat(world.run()).as("seed %d", seed).isEmpty();
            commits += world.commits();
            takenIn += world.takenIn();
        }
        assertThat(commits).isGreaterThan(10 * SEEDS);
        assertThat(takenIn).isGreaterThan(SEEDS / 2);
    }

    @ParameterizedTest
    @EnumSource
    void aPlantedBugIsFound(Bug bug) {
        Optional<String> found = LongStream.range(0, SEEDS_TO_FIND_A_BUG)
                .mapToObj(seed -> new LostDiskSimulation(seed, bug).run())
                .flatMap(Optional::stream)
                .findFirst();

        assertThat(found).isPresent();
    }
}

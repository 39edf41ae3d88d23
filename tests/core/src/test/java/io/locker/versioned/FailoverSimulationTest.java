package io.locker.versioned;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.testsupport.Repetitions;
import io.locker.versioned.FailoverServer.Bug;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Lets failovers undo releases in seeded worlds. {@code -Dlocker.sim.seed} replays one of them. */
@Tag("scales")
final class FailoverSimulationTest {
    private static final long SEEDS = Repetitions.of(100, 200, 5_000);

    @Test
    void anUndoneReleaseIsSafeAndIsRepaired() {
        Long only = Long.getLong("locker.sim.seed");
        long first = only == null ? Repetitions.firstSeed() : only;
        long undone = 0;
        for (long seed = first; seed < first + (only == null ? SEEDS : 1); seed++) {
            FailoverWorld world = new FailoverWorld(seed, Bug.NONE);
            assertThat(world.run()).as("-Dlocker.sim.seed=%d", seed).isEmpty();
            undone += world.undone();
        }
        assertThat(undone).isGreaterThan(only == null ? SEEDS : -1);
    }

    @ParameterizedTest
    @CsvSource({
        "GRANT_UNFLUSHED, A lock had two holders.",
        "GRANT_UNFLUSHED, A token did not rise.",
        "READ_SHOWS_UNFLUSHED_WRITE, A released lock outlived its session.",
        "WAKE_UP_DROPPED, A released lock outlived a heartbeat."
    })
    void aPlantedBugIsFoundWithinTheSeedsOfEveryBuild(Bug bug, String violation) {
        assertThat(LongStream.range(0, 100)
                        .anyMatch(seed -> new FailoverWorld(seed, bug).run().contains(violation)))
                .isTrue();
    }
}

package io.locker.versioned;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.testsupport.Repetitions;
import io.locker.versioned.VersionedWorld.Bug;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs the floor protocol in seeded worlds. {@code -Dlocker.sim.seed} replays one of them. */
@Tag("scales")
final class FloorSimulationTest {
    private static final long SEEDS = Repetitions.of(100, 500, 5_000);

    @Test
    void revisionsRiseThroughDeletionsPausesAndLostMessages() {
        Long only = Long.getLong("locker.sim.seed");
        long[] seeds = only == null
                ? LongStream.range(0, SEEDS)
                        .map(n -> Repetitions.firstSeed() + n)
                        .toArray()
                : new long[] {only};
        long recreations = 0;
        for (long seed : seeds) {
            VersionedWorld world = new VersionedWorld(seed, Bug.NONE);
            VersionedHistoryCheck check = world.run();
            assertThat(check.violations())
                    .as("-Dlocker.sim.seed=%d trace=%s", seed, world.trace())
                    .isEmpty();
            recreations += check.recreations();
        }
        assertThat(recreations).isGreaterThan(only == null ? SEEDS : -1);
    }

    @ParameterizedTest
    @CsvSource({
        "FLOOR_READ_BEFORE_KEY_EXISTS, A revision did not rise.",
        "FLOOR_CHECKED_BEFORE_PLACEHOLDER, A revision did not rise.",
        "DOCUMENT_WRITTEN_BEFORE_FLOOR_CHECK, A revision did not rise.",
        "DOCUMENT_IGNORES_PLACEHOLDER_VERSION, A swap replaced a document that it did not expect.",
        "KEY_DELETED_BEFORE_FLOOR_RISES, A revision did not rise.",
        "FLOOR_READ_FROM_REPLICA, A revision did not rise.",
        "DELETE_IGNORES_VERSION, A lock in use was deleted.",
        "WRITE_IS_RESENT, A request was posted twice."
    })
    void aPlantedBugIsFoundWithinTheSeedsOfEveryBuild(Bug bug, String violation) {
        assertThat(LongStream.range(0, 100)
                        .anyMatch(seed -> new VersionedWorld(seed, bug)
                                .run().violations().stream().anyMatch(found -> found.startsWith(violation))))
                .isTrue();
    }

    @Test
    void aSeedGivesTheSameRunEachTime() {
        VersionedWorld one = new VersionedWorld(7, Bug.NONE);
        VersionedWorld other = new VersionedWorld(7, Bug.NONE);

        one.run();
        other.run();

        assertThat(one.trace()).isNotEmpty().isEqualTo(other.trace());
    }
}

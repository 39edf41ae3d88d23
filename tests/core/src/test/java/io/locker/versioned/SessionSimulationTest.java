package io.locker.versioned;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.testsupport.Repetitions;
import io.locker.versioned.SessionWorld.Bug;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs sessions under lagging reads in seeded worlds. {@code -Dlocker.sim.seed} replays one of them. */
@Tag("scales")
final class SessionSimulationTest {
    private static final long SEEDS = Repetitions.of(100, 500, 5_000);

    @Test
    void aStaleReadNeverEndsALiveSession() {
        Long only = Long.getLong("locker.sim.seed");
        LongStream seeds =
                only == null ? LongStream.range(0, SEEDS).map(n -> Repetitions.firstSeed() + n) : LongStream.of(only);

        seeds.forEach(seed -> assertThat(new SessionWorld(seed, Bug.NONE).run())
                .as("-Dlocker.sim.seed=%d", seed)
                .isEmpty());
    }

    @ParameterizedTest
    @CsvSource({
        "EMPTY_READ_IS_TRUSTED, A live session was buried.",
        "EMPTY_READ_IS_TRUSTED, An owner gave up a live session.",
        "TOMBSTONE_IS_RENEWED, A heartbeat revived a dead session."
    })
    void aPlantedBugIsFoundWithinTheSeedsOfEveryBuild(Bug bug, String violation) {
        assertThat(LongStream.range(0, 100)
                        .anyMatch(seed -> new SessionWorld(seed, bug)
                                .run().stream().anyMatch(found -> found.startsWith(violation))))
                .isTrue();
    }
}

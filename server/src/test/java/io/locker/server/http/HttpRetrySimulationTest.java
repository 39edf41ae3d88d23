package io.locker.server.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.server.http.HttpRetrySimulation.Bug;
import io.locker.testsupport.Repetitions;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Late and repeated copies of HTTP requests do no harm, and the simulation notices if they do. */
@Tag("scales")
final class HttpRetrySimulationTest {
    private static final long SEEDS = Repetitions.of(100, 300, 5_000);

    @Test
    void lateAndRepeatedCopiesDoNoHarm() {
        long grants = 0;
        long first = Repetitions.firstSeed();
        for (long seed = first; seed < first + SEEDS; seed++) {
            HttpRetrySimulation world = new HttpRetrySimulation(seed, Bug.NONE);
            assertThat(world.run()).as("seed=%d", seed).isEmpty();
            grants += world.grants();
        }
        assertThat(grants).isGreaterThan(4 * SEEDS);
    }

    /** With this seed, a late copy disconnects between two requests of a long wait, and the grant follows. */
    @Test
    void aLongWaitKeepsATurnThatComesWhileItReconnects() {
        assertThat(new HttpRetrySimulation(194_751_686, Bug.NONE).run()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "DISCONNECTION_WITHDRAWS, A live request was evicted.",
        "LATER_COPY_TAKES_OVER, A live request was evicted.",
        "CONNECTION_NOT_POLLED, The lock is held by nobody."
    })
    void aPlantedBugIsFound(Bug bug, String violation) {
        assertThat(LongStream.range(0, 500)
                        .anyMatch(seed -> new HttpRetrySimulation(seed, bug)
                                .run().stream().anyMatch(found -> found.startsWith(violation))))
                .isTrue();
    }
}

package io.locker.benchmarks.workload;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class RoundTest {
    private static final long MILLI = 1_000_000;

    /** Takes four times in milliseconds for each cycle. */
    private static long[] thread(long... millis) {
        return LongStream.of(millis).map(time -> time * MILLI).toArray();
    }

    private static Round round(Workload.Names names, int threadsOfAClient, long[]... threads) {
        return Round.of(
                Workload.of(names, threadsOfAClient),
                List.of(new LoadGenerator.Timings(0, List.of(threads), 0, 0)),
                Duration.ofSeconds(1));
    }

    @Test
    void holdsAfterTheEndCountOnlyForTheCosts() {
        Round round = round(
                Workload.Names.SHARED,
                1,
                thread(0, 0, 2, 3, 4, 10, 12, 13, 14, 21, 23, 24),
                thread(0, 3, 7, 8, 900, 1_500, 1_502, 1_503));

        assertThat(round.turns().gaps().toList()).containsExactly(MILLI, 3 * MILLI, 9 * MILLI);
        assertThat(round.turns().toAnotherClient()).isEqualTo(2 / 3.0);
        assertThat(round.rate()).isEqualTo(4);
        assertThat(round.fairness()).isEqualTo(1 / 3.0);
        assertThat(round.allCycles()).isEqualTo(5);
    }

    @Test
    void theCostsOfAllProcessesAreDividedByAllCycles() {
        Round round = Round.of(
                Workload.of(Workload.Names.SHARED, 1),
                List.of(
                        new LoadGenerator.Timings(0, List.of(thread(0, 0, 2, 3, 4, 10, 12, 13)), 100, 7_000),
                        new LoadGenerator.Timings(0, List.of(thread(900, 1_500, 1_502, 1_503)), 200, 2_000)),
                Duration.ofSeconds(1));

        assertThat(round.figures())
                .containsEntry("bytesPerCycle", 100.0)
                .containsEntry("processorNanosPerCycle", 3_000.0);
    }

    @Test
    void onlyAWaitingThreadIsHandedTheLock() {
        Round round = round(
                Workload.Names.SHARED,
                2,
                thread(0, 0, 2, 3, 50, 51, 52, 53),
                thread(0, 3, 7, 8),
                thread(1, 12, 13, 14));

        assertThat(round.turns().betweenThreads().toList()).containsExactly(MILLI);
        assertThat(round.turns().betweenClients().toList()).containsExactly(5 * MILLI);
    }

    @Test
    void aRoundThatEndsEarlyHasTheRateOfItsOwnTime() {
        assertThat(round(Workload.Names.NEW, 1, thread(0, 1, 1, 50, 50, 51, 51, 100))
                        .rate())
                .isEqualTo(20);
    }

    @Test
    void aThreadThatNeverGetsTheLockMakesTheFairnessZero() {
        Round round = round(Workload.Names.SHARED, 1, thread(0, 0, 2, 3), thread(0, 2_000, 2_001, 2_002));

        assertThat(round.fairness()).isZero();
    }

    @Test
    void overlappingHoldsAreAFailureEvenAfterTheEnd() {
        long[] one = thread(0, 2_000, 2_005, 2_006);
        long[] other = thread(0, 2_004, 2_006, 2_007);

        assertThatThrownBy(() -> round(Workload.Names.SHARED, 1, one, other))
                .hasMessageStartingWith("Two holders had the lock at once");
        assertThat(round(Workload.Names.OWN, 1, one, other).allCycles()).isEqualTo(2);
    }
}

package io.locker.benchmarks.peers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.benchmarks.lab.TimedHold;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class RoundTest {
    private static final long MILLI = 1_000_000;
    private static final long SECOND = 1_000 * MILLI;

    private static TimedHold hold(int process, long grantedMillis, long leftMillis) {
        return new TimedHold(0, process, 0, grantedMillis * MILLI, grantedMillis * MILLI, leftMillis * MILLI);
    }

    @Test
    void theRateIsThatOfTheMedianRound() {
        List<Round> rounds = List.of(
                Round.ofNewNames(900, SECOND), Round.ofNewNames(100, SECOND), Round.ofNewNames(400, 2 * SECOND));

        assertThat(Round.summarize(rounds))
                .isEqualTo(Map.of(Figure.RATE, 200.0, Figure.LEAST_RATE, 100.0, Figure.GREATEST_RATE, 900.0));
    }

    @Test
    void costsAreDividedByTheCyclesOfAllRoundsAndUnknownOnesAreAbsent() {
        List<Round> rounds = List.of(
                Round.ofNewNames(10, SECOND).withCosts(Map.of(Figure.BYTES, 600.0, Figure.SERVER_MICROS, Double.NaN)),
                Round.ofNewNames(30, SECOND).withCosts(Map.of(Figure.BYTES, 200.0, Figure.SERVER_MICROS, 5.0)));

        assertThat(Round.summarize(rounds)).containsEntry(Figure.BYTES, 20.0).doesNotContainKey(Figure.SERVER_MICROS);
    }

    @Test
    void holdsAfterTheEndCountOnlyForTheCosts() {
        List<TimedHold> holds = List.of(
                hold(0, 0, 2),
                hold(0, 10, 12),
                hold(0, 21, 23),
                hold(1, 3, 7),
                hold(1, 1_500, 1_502),
                hold(1, 3_000, 3_002));

        Round round = Round.ofTurns(holds, 2, 0, SECOND).withCosts(Map.of(Figure.REQUESTS, 12.0));

        assertThat(round.gaps()).containsExactly(MILLI, 3 * MILLI, 9 * MILLI);
        assertThat(Round.summarize(List.of(round)))
                .containsEntry(Figure.GAP_MILLIS, 3.0)
                .containsEntry(Figure.RATE, 4.0)
                .containsEntry(Figure.FAIRNESS, 1 / 3.0)
                .containsEntry(Figure.REQUESTS, 2.0);
    }

    @Test
    void aProcessThatNeverGetsTheLockMakesTheFairnessZero() {
        Round round = Round.ofTurns(List.of(hold(0, 0, 2), hold(0, 4, 6)), 2, 0, SECOND);

        assertThat(Round.summarize(List.of(round))).containsEntry(Figure.FAIRNESS, 0.0);
    }

    @Test
    void overlappingHoldsAreAFailureEvenAfterTheEnd() {
        assertThatThrownBy(() -> Round.ofTurns(List.of(hold(0, 0, 5), hold(1, 4, 6)), 2, 0, MILLI))
                .hasMessageStartingWith("Two processes held the lock at the same time.");
    }
}

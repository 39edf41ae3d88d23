package io.locker.benchmarks.lab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;

class ContentionResultTest {
    private static final TimedHold FIRST = new TimedHold(1, 0, 0, 0, 10, 20);
    private static final TimedHold OTHER_PROCESS = new TimedHold(2, 1, 0, 5, 27, 30);
    private static final TimedHold OTHER_THREAD = new TimedHold(3, 1, 1, 5, 33, 40);

    @Test
    void handOversAreToldApartByWhereTheyGo() {
        ContentionResult contest = new ContentionResult(List.of(OTHER_THREAD, FIRST, OTHER_PROCESS), 3, 0, 1_000);

        assertThat(contest.betweenProcesses().toList()).containsExactly(7L);
        assertThat(contest.betweenThreads().toList()).containsExactly(3L);
        assertThat(contest.count()).isEqualTo(3);
    }

    @Test
    void whoDidNotWaitIsNoHandOver() {
        TimedHold late = new TimedHold(2, 1, 0, 25, 27, 30);

        assertThat(new ContentionResult(List.of(FIRST, late), 2, 0, 1_000)
                        .betweenProcesses()
                        .count())
                .isZero();
    }

    @Test
    void holdsBeforeAndAfterAreNotCounted() {
        assertThat(new ContentionResult(List.of(FIRST, OTHER_PROCESS, OTHER_THREAD), 3, 15, 30).count())
                .isEqualTo(1);
    }

    @Test
    void holdsThatOverlapMakeTheFiguresWorthless() {
        TimedHold early = new TimedHold(2, 1, 0, 5, 19, 30);

        assertThatThrownBy(() -> new ContentionResult(List.of(FIRST, early), 2, 0, 1_000))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageStartingWith("Two holders had the lock at once");
    }

    @Test
    void fairnessIsTheLeastOverTheMost() {
        TimedHold again = new TimedHold(4, 0, 0, 21, 50, 60);
        List<TimedHold> holds = List.of(FIRST, OTHER_PROCESS, OTHER_THREAD, again);

        assertThat(new ContentionResult(holds, 3, 0, 1_000).fairness()).isEqualTo(0.5);
        assertThat(new ContentionResult(holds, 4, 0, 1_000).fairness()).isZero();
    }
}

package io.locker.statemachine;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("ci")
class RandomTableTest {

    @Test
    void replicasAgreeAndPromisesHold() {
        Map<String, Integer> tally = new TreeMap<>();
        SeededTestRunner.run(RandomTableTest.class, 150, random -> new RandomTableRun(random, 10_000, tally).run(150));

        if (Long.getLong("seed", -1) < 0) {
            assertThat(tally).containsKeys(kinds());
        }
    }

    @Test
    void theTestCatchesATableThatMissesDeadlocks() {
        assertThat(SeededTestRunner.firstFailure(50, random -> new RandomTableRun(random, 0, new TreeMap<>()).run(150)))
                .isPositive();
    }

    /** Whatever can be answered or told has to occur, or the run shows nothing about it. */
    private static String[] kinds() {
        return Stream.of(
                        Stream.of(Reply.class.getPermittedSubclasses()).map(kind -> "reply " + kind.getSimpleName()),
                        Stream.of(Event.ClaimEvent.class.getPermittedSubclasses())
                                .map(kind -> "event " + kind.getSimpleName()),
                        Stream.of(
                                "event SessionEnded",
                                "refused LIMIT_REACHED",
                                "refused STALE",
                                "refused SESSION_ENDED"))
                .flatMap(kinds -> kinds)
                .toArray(String[]::new);
    }
}

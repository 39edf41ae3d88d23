package io.locker.jobs.scheduling;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.jobs.scheduling.JobWorld.Bug;
import io.locker.testsupport.Repetitions;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Through weeks of deploys, pauses, outages and busy schedulers, an alarm fires if and only if a tick was lost. */
@Tag("ci")
class JobSimulationTest {
    private static final long FIRST = Long.getLong("locker.sim.seed", Repetitions.firstSeed());
    private static final long SEEDS = Long.getLong("locker.sim.seeds", Repetitions.of(1, 1, 10));
    private static final Duration WEEKS = Duration.ofDays(14);

    private static TickLedger play(long seed, Bug bug) {
        JobWorld world = new JobWorld(seed, bug);
        JobEpisodes episodes = new JobEpisodes(world);
        try {
            episodes.playFor(WEEKS);
        } catch (AssertionError | RuntimeException e) {
            List<String> story = episodes.story;
            throw new AssertionError(
                    "-Dlocker.sim.seed=" + seed + " " + story.subList(Math.max(0, story.size() - 2), story.size()) + " "
                            + e.getMessage(),
                    e);
        }
        return world.ledger;
    }

    @Test
    void eachTickIsAccountedForExactlyOnce() {
        for (long seed = FIRST; seed < FIRST + SEEDS; seed++) {
            TickLedger ledger = play(seed, Bug.NONE);
            System.out.println("seed=" + seed + " " + ledger);
            assertThat(ledger.lost(WEEKS)).as("the episodes cost ticks").isNotEmpty();
        }
    }

    @ParameterizedTest
    @CsvSource({
        "RETRIES_ON_THE_SCHEDULER, 0, waited twice",
        "OLD_SCHEDULE_COUNTS_AT_ONCE, 0, although",
        "PAUSE_HAS_NO_BEGINNING, 0, does not count",
        "EXEMPT_TIMES_ARE_FORGOTTEN, 0, was not lost",
        "LAST_ANNOUNCED_TICK_IS_FORGOTTEN, 0, does not count",
        "OVERDUE_TICK_IS_FORGOTTEN, 0, raises no alarm"
    })
    void aPlantedBugIsFound(Bug bug, long seed, String finding) {
        assertThatThrownBy(() -> play(seed, bug)).hasMessageContaining(finding);
    }
}

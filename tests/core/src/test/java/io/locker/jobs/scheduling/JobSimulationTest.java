package io.locker.jobs.scheduling;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.api.JobState;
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
    private static final long SEEDS = Long.getLong("locker.sim.seeds", Repetitions.of(1, 1, 3));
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

    @Tag("scales")
    @Test
    void eachTickIsAccountedForExactlyOnce() {
        for (long seed = FIRST; seed < FIRST + SEEDS; seed++) {
            TickLedger ledger = play(seed, Bug.NONE);
            System.out.println("seed=" + seed + " " + ledger);
            assertThat(ledger.lost(WEEKS)).as("the episodes cost ticks").isNotEmpty();
        }
    }

    /** Ticks this frequent expire before the new instance has reviewed the record. */
    @ParameterizedTest
    @CsvSource({"NONE, false", "OLD_SCHEDULE_COUNTS_AT_ONCE, true"})
    void theTicksOfAStoppedScheduleRaiseNoAlarm(Bug bug, boolean alarm) {
        JobWorld world = new JobWorld(0, bug);
        world.gap = Duration.ofSeconds(10);
        SimulatedInstance old = world.newInstance();
        old.startWithLockedJob(Duration.ZERO);
        world.gap = Duration.ofDays(1);
        world.after(Duration.ofSeconds(19), () -> world.newInstance().startWithLockedJob(Duration.ZERO));
        world.after(Duration.ofSeconds(38), () -> world.stop(old));
        world.after(Duration.ofSeconds(65), () -> world.newInstance().startWithLockedJob(Duration.ZERO));
        boolean seen = false;
        for (int second = 0; second < 600; second++) {
            world.time.advance(Duration.ofSeconds(1));
            seen |= world.operator.inspectSchedule().missedCount() > 0
                    || world.operator.inspect().state() == JobState.OVERDUE;
        }
        assertThat(seen).isEqualTo(alarm);
    }

    @ParameterizedTest
    @CsvSource({
        "RETRIES_ON_THE_SCHEDULER, 0, waited twice",
        "PAUSE_HAS_NO_BEGINNING, 0, does not count",
        "EXEMPT_TIMES_ARE_FORGOTTEN, 0, was not lost",
        "LAST_ANNOUNCED_TICK_IS_FORGOTTEN, 0, no run is owed",
        "OVERDUE_TICK_IS_FORGOTTEN, 0, raises no alarm"
    })
    void aPlantedBugIsFound(Bug bug, long seed, String finding) {
        assertThatThrownBy(() -> play(seed, bug)).hasMessageContaining(finding);
    }
}

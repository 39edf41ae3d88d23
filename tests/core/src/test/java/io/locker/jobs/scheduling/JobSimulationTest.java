package io.locker.jobs.scheduling;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.api.JobState;
import io.locker.jobs.scheduling.CauseLedger.Cause;
import io.locker.jobs.scheduling.JobWorld.Bug;
import io.locker.testsupport.Repetitions;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Through weeks of deploys, pauses, outages and busy schedulers, an alarm fires if and only if a tick was lost, or a
 * run hangs or has died. A warning names only causes that held.
 */
@Tag("ci")
class JobSimulationTest {
    private static final long FIRST = Long.getLong("locker.sim.seed", Repetitions.firstSeed());
    private static final long SEEDS = Long.getLong("locker.sim.seeds", Repetitions.of(1, 1, 3));
    private static final Duration WEEKS = Duration.ofDays(14);

    private static JobWorld play(long seed, Bug bug) {
        JobWorld world = new JobWorld(seed, bug);
        JobEpisodes episodes = new JobEpisodes(world);
        SimulatedLog log = new SimulatedLog(world.uncheckedWarnings::add);
        try (log) {
            episodes.playFor(WEEKS);
        } catch (AssertionError | RuntimeException e) {
            List<String> story = episodes.story;
            throw new AssertionError(
                    "-Dlocker.sim.seed=" + seed + " " + story.subList(Math.max(0, story.size() - 2), story.size()) + " "
                            + e.getMessage(),
                    e);
        }
        return world;
    }

    @Tag("scales")
    @Test
    void eachTickIsAccountedForExactlyOnce() {
        for (long seed = FIRST; seed < FIRST + SEEDS; seed++) {
            JobWorld world = play(seed, Bug.NONE);
            System.out.println("seed=" + seed + " " + world.ledger + " causes=" + world.causes.named);
            assertThat(world.ledger.lost(WEEKS)).as("the episodes cost ticks").isNotEmpty();
        }
    }

    @ParameterizedTest(name = "overdueAfter={0}, after {1} good nights")
    @CsvSource({"PT10M, 1, 11", ", 1, 61", "PT3H, 2, 181", "PT10M, 0, 1451"})
    void aHungNightlyRunRaisesAnAlarm(@Nullable Duration overdueAfter, int nights, long minutes) {
        JobWorld world = hangAfter(nights, Optional.ofNullable(overdueAfter), Bug.NONE);
        world.pass(minutes - 2);
        assertThat(world.operator.inspect().state()).isEqualTo(JobState.RUNNING);
        world.pass(2);
        assertThat(world.operator.inspect().state()).isEqualTo(JobState.OVERDUE);
    }

    @Test
    void aHangThatIgnoresTheGracePeriodIsFound() {
        JobWorld world = hangAfter(1, Optional.of(Duration.ofMinutes(10)), Bug.GRACE_PERIOD_IS_FORGOTTEN);
        assertThatThrownBy(() -> world.pass(20)).hasMessageContaining("its run hangs");
    }

    private static JobWorld hangAfter(int nights, Optional<Duration> overdueAfter, Bug bug) {
        JobWorld world = new JobWorld(0, bug);
        world.gap = Duration.ofDays(1);
        world.ledger.overdueAfter = overdueAfter;
        world.newInstance().startWithLockedJob(Duration.ZERO);
        world.pass(nights * world.gap.toMinutes());
        world.passUntilJustBeforeTick();
        world.longRun = Optional.of(Duration.ofDays(9));
        world.pass(1);
        return world;
    }

    @Test
    void eachWarningNamesTheCauseOfItsOwnTicks() {
        JobWorld world = new JobWorld(0, Bug.NONE);
        world.gap = Duration.ofMinutes(2);
        JobEpisodes episodes = new JobEpisodes(world);
        world.newInstance().startWithLockedJob(Duration.ZERO);
        Map<Cause, Runnable> troubles = new EnumMap<>(Map.of(
                Cause.NOT_UP, () -> episodes.downtime(() -> world.pass(7)),
                Cause.OUTAGE, () -> episodes.outage(() -> world.pass(7)),
                Cause.STRANGER, () -> episodes.holdAsStranger(7),
                Cause.BUSY_SCHEDULER, () -> world.up.forEach(instance -> instance.occupy(Duration.ofMinutes(7)))));
        SimulatedLog log = new SimulatedLog(world.uncheckedWarnings::add);
        try (log) {
            troubles.forEach((cause, trouble) -> {
                world.pass(5);
                world.causes.named.clear();
                trouble.run();
                world.pass(12);
                assertThat(world.causes.named).containsExactly(cause);
            });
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
        "PAUSE_HAS_NO_BEGINNING, 1, does not count",
        "EXEMPT_TIMES_ARE_FORGOTTEN, 0, was not lost",
        "LAST_ANNOUNCED_TICK_IS_FORGOTTEN, 2, no run is owed",
        "OVERDUE_TICK_IS_FORGOTTEN, 0, raises no alarm",
        "DEATH_IS_FORGOTTEN, 0, wrong about a death"
    })
    void aPlantedBugIsFound(Bug bug, long seed, String finding) {
        assertThatThrownBy(() -> play(seed, bug)).hasMessageContaining(finding);
    }
}

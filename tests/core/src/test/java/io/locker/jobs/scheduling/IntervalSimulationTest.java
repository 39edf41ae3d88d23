package io.locker.jobs.scheduling;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.api.JobState;
import io.locker.jobs.history.JobHistory;
import io.locker.jobs.scheduling.JobWorld.Bug;
import io.locker.testsupport.Repetitions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A job with a fixed delay and an initial delay raises no alarm for a deploy, and does for all that starves it. */
@Tag("ci")
@Tag("scales")
class IntervalSimulationTest {
    private static final long SEED = Long.getLong("locker.sim.seed", Repetitions.firstSeed());
    private static final Duration STEP = ofSeconds(20);

    private final JobWorld world = new JobWorld(SEED, Bug.NONE);
    private final List<String> warnings = new ArrayList<>();
    private final List<Episode> story = new ArrayList<>();
    private final SimulatedLog log = new SimulatedLog(warnings::add);

    private Duration initialDelay = Duration.ZERO;

    private enum Episode {
        ROLLING_DEPLOY,
        RESTART,
        RESTART_IN_PAUSE,
        CRASH_LOOP,
        DOWNTIME,
        HUNG_RUN,
        BUSY_SCHEDULERS
    }

    @AfterEach
    void stopListening() {
        log.close();
    }

    @ParameterizedTest(name = "every {0} min, the first after {1} min")
    @CsvSource({"1, 10", "5, 30", "10, 8", "3, 0"})
    void theJobIsOverdueOnlyIfItStarves(long interval, long delay) {
        playEachEpisode(ofMinutes(interval), ofMinutes(delay));
    }

    @Test
    void aForgottenFirstCallIsFound() {
        world.store.writeFilter = text -> text.replaceAll("(\ndelay \\d+) \\d+", "$1 0");
        assertThatThrownBy(() -> playEachEpisode(ofMinutes(1), ofMinutes(10)))
                .hasMessageContainingAll("overdue at", "expected: false");
    }

    @Test
    void aDeployDuringARunThatOutlastsTheIntervalRaisesNoAlarm() {
        world.gap = ofMinutes(1);
        initialDelay = ofMinutes(30);
        start();
        world.longRun = Optional.of(ofMinutes(10));
        world.time.advance(initialDelay.plus(ofMinutes(10)).plus(STEP));
        world.longRun = Optional.of(ofMinutes(10));
        expect(false, ofMinutes(6));
        assertThat(world.ledger.isRunning()).isTrue();

        SimulatedInstance old = world.up.get(0);
        start();
        while (world.ledger.isRunning()) {
            expect(false, STEP);
        }
        world.stop(old);

        expectNoAlarmUntilRun();
    }

    @ParameterizedTest(name = "an initial delay of {0} ms")
    @ValueSource(longs = {Integer.MAX_VALUE, 365 * 86_400_000L})
    void anInstanceThatNeverCallsTheJobDoesNotSilenceTheAlarm(long never) {
        world.gap = ofMinutes(5);
        start();
        expectNoAlarmUntilRun();
        SimulatedInstance worker = world.up.get(0);

        initialDelay = Duration.ofMillis(never);
        start();
        world.stop(worker);

        expectAlarmAtLimit();
    }

    private void playEachEpisode(Duration interval, Duration delay) {
        world.gap = interval;
        initialDelay = delay;
        start();
        expectNoAlarmUntilRun();
        List<Episode> episodes = new ArrayList<>(List.of(Episode.values()));
        episodes.addAll(List.copyOf(episodes));
        Collections.shuffle(episodes, world.random);
        for (Episode episode : episodes) {
            story.add(episode);
            warnings.clear();
            play(episode);
            assertThat(warnings)
                    .as("-Dlocker.sim.seed=%d %s", SEED, story)
                    .allMatch(line -> episode == Episode.BUSY_SCHEDULERS && line.contains("pool.size"));
            expect(false, delay.plus(upTo(interval.multipliedBy(3))));
            expectNoAlarmUntilRun();
        }
    }

    private void play(Episode episode) {
        switch (episode) {
            case ROLLING_DEPLOY -> {
                List<SimulatedInstance> old = List.copyOf(world.up);
                start();
                expect(false, upTo(ofMinutes(4)));
                start();
                old.forEach(world::stop);
            }
            case RESTART -> restartAfter(ofSeconds(40));
            case RESTART_IN_PAUSE -> {
                world.setPaused(true);
                restartAfter(limit().multipliedBy(2));
                world.setPaused(false);
            }
            case CRASH_LOOP -> crashLoop();
            case HUNG_RUN -> hang();
            case DOWNTIME -> {
                stopAll();
                expectAlarmAtLimit();
                start();
                expectAlarmUntilRun();
            }
            case BUSY_SCHEDULERS -> {
                // An instance warns only once in an hour.
                restartAfter(Duration.ZERO);
                expectNoAlarmUntilRun();
                Duration time = limit().plus(ofMinutes(5));
                world.up.forEach(instance -> instance.occupy(time));
                expectAlarmAtLimit();
                expect(true, ofMinutes(2));
                assertThat(warnings).as("the warning precedes the call").isNotEmpty();
                expectAlarmUntilRun();
            }
        }
    }

    /** No instance lives to its first call. The alarm comes within one initial delay, and stays. */
    private void crashLoop() {
        Duration latest =
                world.ledger.lastRunEnded().plus(limit()).plus(initialDelay).plus(grace());
        boolean alarmed = false;
        while (!initialDelay.isZero() && world.now().compareTo(latest.plus(initialDelay.multipliedBy(3))) < 0) {
            stopAll();
            start();
            world.time.advance(ofSeconds(1).plus(upTo(initialDelay.dividedBy(2))));
            if (alarmed || world.now().compareTo(latest.plus(STEP)) > 0) {
                check(true);
            }
            alarmed = isOverdue();
        }
        if (alarmed) {
            expectAlarmUntilRun();
        }
    }

    private void hang() {
        world.longRun = Optional.of(limit().plus(world.gap));
        Duration before = world.ledger.lastRunEnded();
        while (world.ledger.lastRunEnded().equals(before)) {
            check(world.ledger.hangs(world.now(), JobHistory.MAX_RUNS));
            world.time.advance(STEP);
        }
    }

    private void expectAlarmAtLimit() {
        while (world.now().compareTo(world.ledger.lastRunEnded().plus(limit())) <= 0) {
            check(false);
            world.time.advance(STEP);
        }
        check(true);
    }

    private void expectAlarmUntilRun() {
        Duration before = world.ledger.lastRunEnded();
        while (world.ledger.lastRunEnded().equals(before)) {
            check(!world.ledger.isRunning());
            world.time.advance(STEP);
        }
    }

    /** Lets the next run end, and then a part of the interval pass. */
    private void expectNoAlarmUntilRun() {
        Duration before = world.ledger.lastRunEnded();
        while (world.ledger.lastRunEnded().equals(before)) {
            expect(false, STEP);
        }
        expect(false, upTo(world.gap.minus(STEP.multipliedBy(2))));
    }

    private void expect(boolean overdue, Duration time) {
        for (long left = time.dividedBy(STEP); left > 0; left--) {
            world.time.advance(STEP);
            check(overdue);
        }
    }

    private void check(boolean overdue) {
        assertThat(isOverdue())
                .as("overdue at %s, with -Dlocker.sim.seed=%d %s", world.now(), SEED, story)
                .isEqualTo(overdue);
    }

    private boolean isOverdue() {
        return world.operator.inspect().state() == JobState.OVERDUE;
    }

    private void restartAfter(Duration downtime) {
        stopAll();
        expect(false, downtime);
        start();
    }

    private void start() {
        world.newInstance().startWithFixedDelay(initialDelay);
        world.time.advance(Duration.ZERO);
    }

    private void stopAll() {
        List.copyOf(world.up).forEach(world::stop);
    }

    private Duration upTo(Duration time) {
        return ofSeconds(world.random.nextLong(time.toSeconds() + 1));
    }

    private Duration grace() {
        return Collections.max(List.of(ofMinutes(1), world.gap.dividedBy(2)));
    }

    private Duration limit() {
        return world.gap.plus(grace());
    }
}

package io.locker.jobs;

import static io.locker.jobs.JobInstances.HOUR;
import static io.locker.jobs.JobInstances.hour;
import static org.assertj.core.api.Assertions.assertThat;

import io.locker.api.JobInfo;
import io.locker.api.JobState;
import io.locker.jobs.JobInstances.Fault;
import io.locker.jobs.JobInstances.Instance;
import io.locker.jobs.history.Timetable;
import io.locker.testkit.Await;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Whichever request of a job fails, a tick starts exactly once, or visibly not at all. */
class JobOutageTest {
    private static final Duration LEASE = Duration.ofSeconds(15);
    private static final Duration BEYOND_TIMEOUT = Duration.ofSeconds(7);
    private static final Duration BEYOND_LEASE = Duration.ofSeconds(20);

    enum Scenario {
        /** The instance is alone. */
        TICK,
        INTERVAL,
        /** As in Spring, retries run in the background, and hand the claimed run to the scheduler. */
        SHARED_THREADS,
        /** A healthy instance offers the tick too. */
        RIVAL,
        /** The instance makes one attempt, and leaves the rest to a healthy one. */
        HAND_OVER,
        PAUSE,
        CATCH_UP
    }

    @Test
    void anOutageAtAnyRequestDoesNotCostTheTick() {
        failEachRequest(true, BEYOND_LEASE, LEASE, trial -> trial.play(Scenario.TICK));
    }

    @Tag("ci")
    @ParameterizedTest
    @EnumSource
    void thePromiseHoldsWhicheverRequestFails(Scenario scenario) {
        // A healthy instance trusts a recorded start, so only its writer repeats one whose lease has ended.
        Duration lease = scenario == Scenario.HAND_OVER ? HOUR : LEASE;
        for (Duration outage : List.of(Duration.ZERO, BEYOND_TIMEOUT, BEYOND_LEASE)) {
            failEachRequest(false, outage, lease, trial -> trial.play(scenario));
            failEachRequest(true, outage, lease, trial -> trial.play(scenario));
        }
    }

    @Test
    void aTickThatALongOutageCostsIsVisible() {
        failEachRequest(true, Duration.ofDays(1), LEASE, Trial::neverReturn);
    }

    private static void failEachRequest(boolean takesEffect, Duration outage, Duration lease, Consumer<Trial> play) {
        int request = 0;
        for (boolean struck = true; struck; request++) {
            Fault fault = new Fault(request, takesEffect, outage);
            try (JobInstances all = new JobInstances()) {
                Trial trial = new Trial(all, all.new Instance(lease), fault);
                try {
                    play.accept(trial);
                } catch (AssertionError e) {
                    throw new AssertionError(
                            fault + " " + all.started + " " + all.observed.inspect() + " "
                                    + all.observed.inspectSchedule(),
                            e);
                }
                assertThat(all.surprises).isEmpty();
                struck = trial.victim.disarm();
            }
        }
        assertThat(request).as("the number of trials").isGreaterThan(10);
    }

    private record Trial(JobInstances all, Instance victim, Fault fault) {
        void play(Scenario scenario) {
            if (scenario == Scenario.INTERVAL) {
                victim.interval = Optional.of(new Timetable.Interval(HOUR, false, hour(1)));
            } else {
                announce();
            }
            all.skipTo(
                    scenario == Scenario.PAUSE
                            ? hour(1).minusSeconds(1_200)
                            : hour(scenario == Scenario.CATCH_UP ? 3 : 1));
            victim.sharesThreads = scenario == Scenario.SHARED_THREADS || scenario == Scenario.CATCH_UP;
            victim.plant(fault);
            switch (scenario) {
                case TICK, INTERVAL, SHARED_THREADS -> victim.tick(1);
                case RIVAL, HAND_OVER -> {
                    victim.cancelled = scenario == Scenario.HAND_OVER;
                    victim.tickUpToFault(1);
                    Instance rival = all.new Instance(LEASE);
                    rival.schedule(rival.job.offerTick(hour(1), rival), Duration.ofSeconds(4));
                }
                case PAUSE -> pauseForOneTick();
                case CATCH_UP -> victim.job.announce(victim, HOUR);
            }
            int tick = switch (scenario) {
                case PAUSE -> 2;
                case CATCH_UP -> 3;
                default -> 1;
            };
            all.await("the run is recorded", this::hasOneTrueRecord);
            victim.disarm();
            victim.tick(tick);
            all.await("a late call has ended", () -> true);
            assertThat(all.started).containsExactly(hour(tick));
            victim.cancelled = true;
            all.skipTo(hour(tick + 1).plusSeconds(900));
            assertThat(all.observed.inspect().state()).isIn(outcomes());
            assertThat(all.observed.inspectSchedule().missedCount()).isEqualTo(scenario == Scenario.CATCH_UP ? 2 : 0);
        }

        /** A lease may end during the work, which then fails, and is reported as such to the scheduler. */
        private List<JobState> outcomes() {
            return all.holdWasLost ? List.of(JobState.SUCCEEDED, JobState.FAILED) : List.of(JobState.SUCCEEDED);
        }

        private boolean hasOneTrueRecord() {
            List<JobInfo.Run> runs = all.observed.inspect().runs();
            return runs.size() == 1 && outcomes().contains(runs.get(0).state());
        }

        private void announce() {
            Instance earlier = all.new Instance(Duration.ofDays(999));
            earlier.job.announce(earlier, Duration.ZERO);
            Await.until(
                    "the ticks are announced",
                    () -> all.observed.inspectSchedule().nextTick().isPresent());
            earlier.cancelled = true;
        }

        private void pauseForOneTick() {
            steer(victim.job.job()::pause);
            all.skipTo(hour(1));
            victim.tick(1);
            all.await("the tick is skipped", () -> true);
            assertThat(all.started).isEmpty();
            steer(victim.job.job()::resume);
            all.skipTo(hour(2));
            victim.disarm();
            victim.tick(2);
        }

        /** Repeats a call until it returns, as an operator would. */
        private void steer(Callable<Boolean> change) {
            List<Boolean> returned = new CopyOnWriteArrayList<>();
            while (returned.isEmpty() && all.surprises.isEmpty()) {
                all.call(Duration.ofSeconds(1), () -> returned.add(change.call()));
                all.await("the call has ended", () -> true);
            }
        }

        void neverReturn() {
            announce();
            all.skipTo(hour(1));
            victim.plant(fault);
            victim.cancelled = true;
            victim.tickUpToFault(1);
            all.await("the attempt has ended", () -> true);
            all.skipTo(hour(2).plusSeconds(900));
            if (all.started.isEmpty()) {
                assertThat(all.observed.inspect().state()).isIn(JobState.OVERDUE, JobState.DIED);
                all.new Instance(LEASE).tick(2);
                all.await("the next tick has run", () -> all.started.contains(hour(2)));
                boolean died = all.observed.inspect().runs().size() == 2;
                assertThat(all.observed.inspectSchedule().missedCount()).isEqualTo(died ? 0 : 1);
            }
        }
    }
}

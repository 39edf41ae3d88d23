package io.locker.spring;

import static io.locker.spring.JobCluster.START;
import static org.assertj.core.api.Assertions.assertThat;

import io.locker.api.JobState;
import io.locker.jobs.LockJob;
import io.locker.jobs.RunCondition;
import io.locker.spring.JobCluster.Instance;
import io.locker.spring.JobCluster.Reporter;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.scheduling.annotation.Scheduled;

/** Several instances together follow one schedule. */
class LockedJobScheduleTest {
    @AutoClose
    private final JobCluster cluster = new JobCluster();

    private final List<Long> runs = cluster.reports.minutes;

    static class Hourly extends Reporter {
        @Scheduled(cron = "@hourly")
        @LockedJob("job")
        public void run() {
            reports.sendAll();
        }
    }

    @Test
    void eachTickRunsOnceAlthoughAnInstanceLagsByThree() {
        List<ManualScheduler> all = List.of(
                cluster.start(Hourly.class).scheduler(),
                cluster.start(Hourly.class).scheduler());
        for (int round = 0; round < 4; round++) {
            for (int call = 0; call < 6; call++) {
                all.get((round + call / 3) % 2).tick();
            }
        }
        assertThat(runs).hasSize(12);
    }

    @ParameterizedTest
    @ValueSource(ints = {-2, 3_599, 9_000})
    void anEarlyOrLateCallKeepsItsTick(int secondsLate) {
        ManualScheduler punctual = cluster.start(Hourly.class).scheduler();
        ManualScheduler other = cluster.start(Hourly.class).scheduler();
        other.now = START.plusSeconds(3_600L + secondsLate);
        other.fire();
        assertThat(runs).hasSize(1);
        punctual.tick();
        assertThat(runs).hasSize(1);
        punctual.tick();
        punctual.tick();
        assertThat(runs).hasSize(3);
    }

    @Test
    void callsOnOtherThreadsNeverTakeAFutureTick() {
        ManualScheduler scheduler = cluster.start(Hourly.class).scheduler();
        List<Runnable> handedOff = new ArrayList<>();
        scheduler.executor = handedOff::add;
        scheduler.tick();
        scheduler.tick();
        handedOff.forEach(Runnable::run);
        assertThat(runs).hasSize(1);
        scheduler.tick();
        handedOff.get(2).run();
        cluster.start(START.plusSeconds(7_200), Hourly.class).scheduler().tick();
        assertThat(runs).hasSize(2);
    }

    @Test
    void aClockThatWasFarAheadDoesNotSilenceTheJob() {
        ManualScheduler scheduler =
                cluster.start(START.plus(Duration.ofDays(900)), Hourly.class).scheduler();
        scheduler.tick();
        scheduler.now = START;
        scheduler.fire();
        runs.clear();
        cluster.runUntil(130);
        assertThat(runs).containsExactly(60L, 120L);
    }

    @Test
    void ticksThatRanEarlyAreSkippedWithAWarningUntilTheJobIsReset() throws InterruptedException {
        Instance ahead = cluster.start(Hourly.class);
        IntStream.range(0, 9).forEach(hour -> ahead.scheduler().tick());
        ahead.context().close();
        cluster.start(Hourly.class);
        runs.clear();
        LoggedWarnings log = new LoggedWarnings("io.locker.jobs");
        cluster.runUntil(130);
        log.close();
        assertThat(log.containing("--forget")).hasSize(2);
        assertThat(cluster.inspect("job").state()).isEqualTo(JobState.OVERDUE);

        cluster.locks.locker().job("job").forget();
        cluster.runUntil(190);
        assertThat(runs).containsExactly(180L);
    }

    @Test
    void twoTicksThatAreOfferedAtOnceBothRun() {
        ManualScheduler behind = cluster.start(Hourly.class).scheduler();
        ManualScheduler ahead =
                cluster.start(START.plusSeconds(3_600), Hourly.class).scheduler();
        cluster.reports.during = behind::tick;
        ahead.tick();
        cluster.reports.during = () -> {};
        cluster.runUntil(20);
        assertThat(runs).hasSize(2);
    }

    @Test
    void aTickDoesNotWaitForALongRun() {
        ManualScheduler scheduler = cluster.start(Hourly.class).scheduler();
        cluster.locks.holdElsewhere("job");
        IntStream.range(0, 5).forEach(attempt -> scheduler.tick());
        assertThat(scheduler.now).isBefore(START.plusSeconds(3_601));
        assertThat(scheduler.nextCall()).contains(START.plusSeconds(7_200));
    }

    static class Several extends Reporter {
        @Scheduled(cron = "${even:0 0 */2 * * *}", zone = "${zone:UTC}")
        @Scheduled(cron = "0 0 4,5 * * *", zone = "Europe/Berlin")
        @Scheduled(cron = "-")
        @LockedJob("job")
        public void run() {
            reports.sendAll();
        }
    }

    @Test
    void severalSchedulesShareTheirTicks() {
        cluster.start(Several.class);
        cluster.start(Several.class);
        cluster.runUntil(370);
        assertThat(runs).containsExactly(120L, 180L, 240L, 360L);
    }

    static class InBerlin extends Reporter {
        @Scheduled(cron = "0 30 * * * *", zone = "Europe/Berlin")
        @LockedJob("job")
        public void run() {
            reports.sendAll();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"2021-03-27T23:00:00Z", "2021-10-30T23:00:00Z"})
    void daylightSavingNeitherDropsNorRepeatsATick(Instant evening) {
        cluster.start(evening, InBerlin.class);
        cluster.start(evening, InBerlin.class);
        cluster.runUntil(240);
        assertThat(runs).containsExactly(30L, 90L, 150L, 210L);
    }

    static class OnWeekdays extends Reporter {
        @Scheduled(cron = "0 0 3 * * MON-FRI")
        @LockedJob("job")
        public void run() {
            reports.sendAll();
        }
    }

    @Test
    void aJobOnWeekdaysIsOverdueOnMondayButNotOnSunday() {
        cluster.start(OnWeekdays.class).scheduler().tick();
        cluster.skip(71 * 60);
        assertThat(cluster.inspect("job").state()).isEqualTo(JobState.SUCCEEDED);
        cluster.skip(3 * 60);
        assertThat(cluster.inspect("job").state()).isEqualTo(JobState.OVERDUE);
    }

    static class AtRate extends Reporter {
        @Scheduled(fixedRateString = "${rate:PT1H}")
        @LockedJob("job")
        public void run() {
            reports.sendAll();
        }
    }

    static class WithDelay extends Reporter {
        @Scheduled(fixedDelay = 1, timeUnit = TimeUnit.HOURS)
        @LockedJob("job")
        public void run() {
            reports.sendAll();
        }
    }

    @ParameterizedTest
    @ValueSource(classes = {AtRate.class, WithDelay.class})
    void theIntervalHoldsWhileInstancesComeAndGo(Class<?> bean) {
        Instance first = cluster.start(bean);
        cluster.runUntil(50);
        Instance second = cluster.start(bean);
        cluster.runUntil(130);
        first.context().close();
        cluster.runUntil(220);
        second.context().close();
        cluster.start(bean);
        cluster.runUntil(310);
        assertThat(runs).containsExactly(0L, 60L, 120L, 180L, 240L, 300L);
        assertThat(second.scheduler().nextCall()).isEmpty();
    }

    @Test
    void aDelayCountsFromTheEndOfARunOnAnyInstance() {
        cluster.reports.during = () -> cluster.skip(20);
        Instance first = cluster.start(WithDelay.class);
        cluster.start(WithDelay.class);
        cluster.runUntil(110);
        first.context().close();
        cluster.runUntil(250);
        assertThat(runs).containsExactly(0L, 80L, 160L, 240L);
    }

    static class StartsSlowly extends Reporter {
        @Scheduled(fixedDelay = 1, initialDelay = 5, timeUnit = TimeUnit.HOURS)
        @LockedJob("job")
        public void run() {
            reports.sendAll();
        }
    }

    /** Spring counts an initial delay on the system's clock, so the second instance's clock lags the record's. */
    @Test
    void anInitialDelayIsAwaitedAfterADeploy() {
        Instance first = cluster.start(Instant.now(), StartsSlowly.class);
        cluster.runUntil(330);
        first.context().close();
        cluster.start(Instant.now(), StartsSlowly.class);
        cluster.skip(280);
        assertThat(cluster.inspect("job").state()).isEqualTo(JobState.SUCCEEDED);
        cluster.skip(80);
        assertThat(cluster.inspect("job").state()).isEqualTo(JobState.OVERDUE);
    }

    @Test
    void slowWritesBeforeARunDoNotShortenTheInterval() throws InterruptedException {
        RunCondition hourly = LockJob.of(cluster.locks.locker().job("job")).every(Duration.ofHours(1), false);
        assertThat(hourly.claim()).isTrue();
        cluster.skip(50);
        hourly.workBegins();
        cluster.skip(10);
        assertThat(hourly.isDue()).isFalse();
    }

    @Test
    void aSchedulerThatWasHeldUpRunsNoBurst() {
        cluster.start(AtRate.class);
        cluster.runUntil(10);
        cluster.skip(280);
        assertThat(cluster.inspect("job").state()).isEqualTo(JobState.OVERDUE);
        cluster.runUntil(360);
        assertThat(runs).containsExactly(0L, 290L, 350L);
    }
}

package io.locker.spring;

import static io.locker.spring.JobCluster.START;
import static org.assertj.core.api.Assertions.assertThat;

import io.locker.api.DistributedJob;
import io.locker.api.JobState;
import io.locker.jobs.LockJob;
import io.locker.spring.JobCluster.Instance;
import io.locker.spring.JobCluster.Reporter;
import io.locker.spring.LockedJobScheduleTest.AtRate;
import io.locker.spring.LockedJobScheduleTest.Hourly;
import io.locker.spring.LockedJobScheduleTest.OnWeekdays;
import io.locker.spring.LockedJobScheduleTest.WithDelay;
import io.locker.testkit.Await;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.context.annotation.Bean;
import org.springframework.scheduling.annotation.Scheduled;

/** What outages, deploys and pauses do to a schedule, and what an operator sees of them. */
class LockedJobDowntimeTest {
    @AutoClose
    private final JobCluster cluster = new JobCluster();

    private final List<Long> runs = cluster.reports.minutes;
    private final DistributedJob job = cluster.locks.locker().job("job");

    private static Instant minute(long number) {
        return START.plusSeconds(60 * number);
    }

    private Instance announce(Class<?> bean) {
        Instance instance = cluster.start(bean);
        awaitAnnouncement("job");
        return instance;
    }

    private void awaitAnnouncement(String name) {
        Await.until(
                "the job is announced",
                () -> LockJob.of(cluster.locks.locker().job(name))
                                .history()
                                .read()
                                .status()
                                .setsDeadline()
                        && !cluster.locks.isLocked(name + "~schedule"));
    }

    @ParameterizedTest
    @ValueSource(classes = {Hourly.class, AtRate.class, WithDelay.class})
    void anOutageDelaysARunAndIsReportedOnce(Class<?> bean) {
        ManualScheduler scheduler = announce(bean).scheduler();
        cluster.runUntil(60);
        runs.clear();
        cluster.beginOutage();
        cluster.runUntil(80);
        cluster.endOutage();
        cluster.runUntil(150);
        assertThat(runs).containsExactly(80L, bean == WithDelay.class ? 140L : 120L);
        assertThat(scheduler.errors).hasSize(1);
        assertThat(job.inspectSchedule().missedCount()).isZero();
    }

    @ParameterizedTest
    @CsvSource({"true, 120, 1", "false, 240, 0"})
    void aTickExpiresAtTheNextOneOrAfterAnHour(boolean hourly, int outageEnds, int laterRuns) {
        announce(hourly ? Hourly.class : OnWeekdays.class);
        cluster.beginOutage();
        cluster.runUntil(outageEnds);
        cluster.endOutage();
        cluster.runUntil(outageEnds + 30L);
        assertThat(runs).hasSize(laterRuns);
        assertThat(job.inspectSchedule().missedCount()).isOne();
    }

    @ParameterizedTest
    @ValueSource(longs = {3, 100})
    void eachTickOfADowntimeIsCountedOnce(long ticks) {
        announce(Hourly.class).context().close();
        cluster.skip(ticks * 60 + 10);
        assertThat(job.inspect().state()).isEqualTo(JobState.OVERDUE);
        cluster.start(minute(ticks * 60 + 10), Hourly.class);
        Await.until("the count is complete", () -> job.inspectSchedule().missedCount() == ticks - 1);
        cluster.runUntil(ticks * 60 + 130);
        assertThat(job.inspectSchedule().missedCount()).isEqualTo(ticks);
        assertThat(job.inspectSchedule().missedTicks().get(0).tick()).isEqualTo(minute(ticks * 60));
        assertThat(job.inspect().state()).isEqualTo(JobState.SUCCEEDED);
    }

    @Test
    void aLongRunMissesNoTickAndDoesNotMoveTheDeadline() {
        announce(Hourly.class);
        cluster.reports.during = () -> cluster.skip(160);
        cluster.runUntil(70);
        cluster.skip(30);
        assertThat(job.inspectSchedule().missedCount()).isZero();
        assertThat(job.inspect().state()).isEqualTo(JobState.SUCCEEDED);
        cluster.skip(20);
        assertThat(job.inspect().state()).isEqualTo(JobState.OVERDUE);
    }

    @Test
    void aNewScheduleSetsTheDeadlineBeforeItsFirstRun() {
        announce(Hourly.class).context().close();
        cluster.start(OnWeekdays.class);
        Await.until(
                "the schedule is new", () -> job.inspectSchedule().nextTick().equals(Optional.of(minute(180))));
        cluster.skip(230);
        assertThat(job.inspect().state()).isEqualTo(JobState.UNKNOWN);
        cluster.skip(20);
        assertThat(job.inspect().state()).isEqualTo(JobState.OVERDUE);
    }

    @ParameterizedTest
    @ValueSource(classes = {Hourly.class, AtRate.class})
    void aPausedJobNeitherRunsNorRaisesAnAlarm(Class<?> bean) throws InterruptedException {
        announce(bean);
        cluster.runUntil(70);
        runs.clear();
        assertThat(job.pause()).isTrue();
        cluster.runUntil(400);
        assertThat(job.inspect().state()).isEqualTo(JobState.SUCCEEDED);
        assertThat(job.resume()).isTrue();
        assertThat(job.inspect().state()).isEqualTo(JobState.SUCCEEDED);
        cluster.runUntil(430);
        assertThat(runs).containsExactly(420L);
        assertThat(job.inspectSchedule().missedCount()).isZero();
    }

    static class Tuned extends Reporter {
        @Scheduled(cron = "0 0 3 * * *")
        @LockedJob(value = "job", catchUp = "${catch-up:6h}", overdueAfter = "5m", onBusy = OnBusy.SKIP)
        public void run() {
            reports.sendAll();
        }
    }

    @Test
    void startingInstancesCatchUpOnceOnAMissedTick() {
        announce(Tuned.class).context().close();
        cluster.skip(190);
        assertThat(job.inspect().state()).isEqualTo(JobState.OVERDUE);
        cluster.skip(110);
        for (Instance each :
                List.of(cluster.start(minute(300), Tuned.class), cluster.start(minute(300), Tuned.class))) {
            Await.until("the tick is offered", () -> each.scheduler().nextCall().equals(Optional.of(minute(300))));
        }
        cluster.runUntil(330);
        assertThat(runs).containsExactly(300L);
        assertThat(job.inspectSchedule().missedCount()).isZero();
    }

    @Test
    void aDirectCallCanSkipARunningJob() {
        Tuned bean = cluster.start(Tuned.class).context().getBean(Tuned.class);
        bean.run();
        cluster.locks.holdElsewhere("job");
        bean.run();
        assertThat(runs).hasSize(1);
    }

    static class TenantReport {
        private final String tenant;

        TenantReport(String tenant) {
            this.tenant = tenant;
        }

        public String getTenant() {
            return tenant;
        }

        @Scheduled(cron = "@hourly")
        @LockedJob(value = "report/#{tenant}", catchUp = "1h")
        public void run() {}
    }

    static class Tenants {
        @Bean
        TenantReport north() {
            return new TenantReport("north");
        }

        @Bean
        TenantReport south() {
            return new TenantReport("south");
        }
    }

    @Test
    void eachTenantHasAJobOfItsOwn() {
        List<String> names = List.of("report/north", "report/south");
        Instance first = cluster.start(Tenants.class);
        names.forEach(this::awaitAnnouncement);
        first.context().close();
        cluster.skip(70);
        Instance second = cluster.start(minute(70), Tenants.class);
        Await.until("both have caught up", () -> {
            second.scheduler().runDue();
            return names.stream().allMatch(name -> cluster.inspect(name).runs().size() == 1);
        });
        cluster.start(minute(70), Tenants.class)
                .context()
                .getBean("north", TenantReport.class)
                .run();
        cluster.runUntil(130);
        assertThat(names).map(name -> cluster.inspect(name).runs().size()).containsExactly(3, 2);
    }

    @Test
    void aSharedNameAndACallWithoutAScheduleWarn() {
        LoggedWarnings log = new LoggedWarnings();
        Instance instance = cluster.start(Hourly.class);
        instance.context().registerBean("second", Hourly.class);
        instance.context().getBean("second");
        LockedJobTest.Disabled disabled =
                cluster.start(LockedJobTest.Disabled.class).context().getBean(LockedJobTest.Disabled.class);
        disabled.run();
        disabled.run();
        log.close();
        assertThat(log.containing("Two beans")).hasSize(1);
        assertThat(log.containing("on every instance")).hasSize(1);
    }

    static class AtHalfPastTwo extends Reporter {
        @Scheduled(cron = "0 30 2 * * *", zone = "Europe/Berlin")
        @LockedJob("job")
        public void run() {
            reports.sendAll();
        }
    }

    @ParameterizedTest
    @CsvSource({"2021-03-27T23:00:00Z, 0", "2021-10-30T23:00:00Z, 2"})
    void daylightSavingDropsOrDoublesATickAtHalfPastTwo(Instant evening, int expected) {
        cluster.start(evening, AtHalfPastTwo.class);
        awaitAnnouncement("job");
        cluster.runUntil(300);
        assertThat(runs).hasSize(expected);
        assertThat(job.inspectSchedule().missedCount()).isZero();
    }
}

package io.locker.spring;

import static io.locker.spring.JobCluster.START;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.api.BackendUnavailableException;
import io.locker.api.FencingToken;
import io.locker.api.JobInfo;
import io.locker.api.JobState;
import io.locker.api.LockLostException;
import io.locker.jobs.LockJob;
import io.locker.spring.JobCluster.Instance;
import io.locker.spring.JobCluster.Reporter;
import io.locker.spring.LockedJobScheduleTest.Hourly;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import javax.sql.DataSource;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.retry.annotation.Backoff;
import org.springframework.retry.annotation.EnableRetry;
import org.springframework.retry.annotation.Retryable;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.annotation.SchedulingConfigurer;
import org.springframework.scheduling.config.ScheduledTaskRegistrar;
import org.springframework.transaction.annotation.Transactional;

/** What a call of a {@link LockedJob} method does, and which methods are refused. */
@Tag("ci")
class LockedJobTest {
    @AutoClose
    private final JobCluster cluster = new JobCluster();

    private final List<Long> runs = cluster.reports.minutes;

    static class Nightly extends Reporter {
        // region locked-job
        @Scheduled(cron = "0 0 3 * * *")
        @LockedJob("nightly-report")
        void report() {
            reports.sendAll();
        }
        // endregion
    }

    private static void fail() {
        throw new ArithmeticException();
    }

    @Test
    void aFailedTickIsRecordedAndTheNextOneRuns() {
        ManualScheduler first = cluster.start(Nightly.class).scheduler();
        ManualScheduler second = cluster.start(Nightly.class).scheduler();
        cluster.reports.during = LockedJobTest::fail;
        first.tick();
        second.tick();
        cluster.reports.during = () -> {};
        second.tick();

        assertThat(first.errors).singleElement().isInstanceOf(ArithmeticException.class);
        assertThat(cluster.inspect("nightly-report").runs())
                .extracting(run -> run.failure().orElse(""))
                .containsExactly("", "java.lang.ArithmeticException");
    }

    static class Counting {
        @Scheduled(cron = "@hourly")
        @LockedJob("job")
        int purge() {
            return 1;
        }
    }

    @Test
    void aBusyLockIsASkipButAnOutageIsAnError() {
        ManualScheduler scheduler = cluster.start(Counting.class).scheduler();
        cluster.locks.holdElsewhere("job");
        scheduler.tick();
        assertThat(cluster.inspect("job").runs()).isEmpty();
        cluster.locks.refuseRequests();
        scheduler.tick();
        assertThat(scheduler.errors).singleElement().isInstanceOf(BackendUnavailableException.class);
    }

    record Caller(Hourly job) {
        @Scheduled(cron = "@hourly")
        void call() {
            job.run();
        }
    }

    @Test
    void aDirectCallHoldsTheLockAndUsesUpNoTick() {
        Instance instance = cluster.start(Hourly.class, Caller.class);
        cluster.reports.during =
                () -> instance.context().getBean(CurrentHolds.class).get("job").check();
        instance.context().getBean(Hourly.class).run();
        cluster.runUntil(70);

        assertThat(runs).containsExactly(0L, 60L, 60L);
        assertThat(cluster.inspect("job").runs()).hasSize(3).allMatch(run -> run.state() == JobState.SUCCEEDED);
        assertThat(cluster.locks.isLocked("job")).isFalse();
    }

    static class Disabled extends Reporter {
        @Scheduled(cron = "${cron:-}")
        @LockedJob("job")
        public void run() {
            reports.sendAll();
        }
    }

    @Test
    void aDisabledJobCanStillBeCalled() {
        cluster.start(Disabled.class, Nightly.class)
                .context()
                .getBean(Disabled.class)
                .run();
        cluster.skip(10_000);
        assertThat(cluster.inspect("job").state()).isEqualTo(JobState.SUCCEEDED);
    }

    static class BehindInterface extends Reporter implements Runnable {
        @Scheduled(cron = "@hourly")
        @Override
        @Transactional
        @LockedJob("job")
        public void run() {
            reports.sendAll();
        }
    }

    @Test
    void aLostLockRollsBackAJobBehindAJdkProxy() {
        Instance instance = cluster.start(LockedTransactionTest.Database.class, BehindInterface.class);
        JdbcTemplate jdbc = new JdbcTemplate(instance.context().getBean(DataSource.class));
        jdbc.execute("create table sent (n int)");
        cluster.reports.during = () -> {
            jdbc.update("insert into sent values (1)");
            cluster.locks.breakLock("job");
        };
        instance.scheduler().tick();
        cluster.start(Hourly.class).scheduler().tick();

        assertThat(instance.context().getBean(Runnable.class)).isInstanceOf(Proxy.class);
        assertThat(instance.scheduler().errors).singleElement().isInstanceOf(LockLostException.class);
        assertThat(jdbc.queryForList("select n from sent")).isEmpty();
        assertThat(cluster.inspect("job").runs()).extracting(JobInfo.Run::state).containsExactly(JobState.FAILED);
    }

    static class Guarded extends Reporter {
        @Scheduled(cron = "@hourly")
        @LockedJob(value = "job", guard = true)
        @Transactional
        public void run() {
            reports.sendAll();
        }
    }

    @Test
    void aGuardStopsARunWithAnOldToken() {
        Instance instance = cluster.start(LockedTransactionTest.Database.class, Guarded.class);
        instance.scheduler().tick();
        new JdbcTemplate(instance.context().getBean(DataSource.class))
                .update("update locker_guard set token = ?", Long.MAX_VALUE);
        instance.scheduler().tick();

        assertThat(runs).hasSize(1);
        assertThat(cluster.inspect("job").state()).isEqualTo(JobState.FAILED);
    }

    @EnableRetry
    static class Retried extends Reporter {
        @Scheduled(cron = "@hourly")
        @Retryable(backoff = @Backoff(1))
        @LockedJob("job")
        public void run() {
            reports.sendAll();
        }
    }

    @Test
    void allAttemptsOfARetryAreOneRun() {
        cluster.reports.during = LockedJobTest::fail;
        cluster.start(Retried.class).scheduler().tick();
        assertThat(runs).hasSize(3);
        assertThat(cluster.inspect("job").runs()).hasSize(1);
    }

    @Lazy
    static class CreatedLate extends Reporter {
        @Scheduled(cron = "@hourly")
        @LockedJob("job")
        public void run() {
            reports.sendAll();
        }
    }

    static class OwnScheduler implements SchedulingConfigurer {
        final ManualScheduler scheduler = new ManualScheduler(START);

        @Override
        public void configureTasks(ScheduledTaskRegistrar registrar) {
            registrar.setScheduler(scheduler);
        }
    }

    @ParameterizedTest
    @ValueSource(classes = {Hourly.class, CreatedLate.class})
    void theSchedulerOfAConfigurerRunsATickOnce(Class<?> bean) {
        for (Instance each :
                List.of(cluster.start(bean, OwnScheduler.class), cluster.start(bean, OwnScheduler.class))) {
            each.context().getBean(bean);
            each.context().getBean(OwnScheduler.class).scheduler.tick();
        }
        assertThat(runs).hasSize(1);
    }

    static class Qualified extends Reporter {
        @Scheduled(cron = "@hourly", scheduler = "other")
        @LockedJob("job")
        public void run() {
            reports.sendAll();
        }
    }

    static class OtherScheduler {
        @Bean
        ManualScheduler other() {
            return new ManualScheduler(START);
        }
    }

    @Test
    void aJobKeepsItsChoiceOfScheduler() {
        cluster.start(Qualified.class, OtherScheduler.class)
                .context()
                .getBean("other", ManualScheduler.class)
                .tick();
        assertThat(runs).hasSize(1);
    }

    static class Unscheduled extends Reporter {

        @LockedJob("job")
        public void run() {
            reports.sendAll();
        }
    }

    static class OneTime extends Reporter {
        @Scheduled(initialDelay = 1)
        @LockedJob("job")
        public void run() {
            reports.sendAll();
        }
    }

    static class TwoIntervals extends Reporter {
        @Scheduled(fixedRate = 1)
        @Scheduled(fixedDelay = 1)
        @LockedJob("job")
        public void run() {
            reports.sendAll();
        }
    }

    static class Asynchronous extends Reporter {
        @Scheduled(cron = "@hourly")
        @Async
        @LockedJob("job")
        public void run() {
            reports.sendAll();
        }
    }

    static class AlsoLocked extends Reporter {
        @Scheduled(cron = "@hourly")
        @Locked("other")
        @LockedJob("job")
        public void run() {
            reports.sendAll();
        }
    }

    static class Computed extends Reporter {
        @Scheduled(cron = "@hourly")
        @LockedJob("#{1}")
        public void run() {
            reports.sendAll();
        }
    }

    static class ReturningAFuture {
        @Scheduled(cron = "@hourly")
        @LockedJob("job")
        CompletableFuture<Void> run() {
            return CompletableFuture.allOf();
        }
    }

    @ParameterizedTest
    @ValueSource(
            classes = {
                Unscheduled.class,
                OneTime.class,
                TwoIntervals.class,
                Asynchronous.class,
                AlsoLocked.class,
                Computed.class,
                ReturningAFuture.class
            })
    void anInvalidJobDeclarationFailsTheStart(Class<?> bean) {
        assertThatThrownBy(() -> cluster.start(bean))
                .hasMessageContainingAll("@LockedJob cannot", bean.getName() + ".run");
    }

    @Test
    void twoMethodsCannotShareAName() {
        assertThatThrownBy(() -> cluster.start(Hourly.class, Counting.class))
                .hasMessageContainingAll("Hourly.run", "Counting.purge");
    }

    static class Inheriting extends Hourly {}

    @Test
    void anInheritedJobRunsButNotInTwoClasses() {
        cluster.start(Inheriting.class);
        cluster.start(Inheriting.class);
        cluster.runUntil(70);
        assertThat(runs).containsExactly(60L);
        assertThatThrownBy(() -> cluster.start(Hourly.class, Inheriting.class)).hasMessageContaining("same job name");
    }

    @Test
    void aSecondBeanAndAChildContextAddNoRun() {
        AnnotationConfigApplicationContext parent =
                cluster.start(Hourly.class, OnlyLocked.class).context();
        parent.registerBean("second", Hourly.class);
        parent.getBean("second");
        try (AnnotationConfigApplicationContext child = new AnnotationConfigApplicationContext()) {
            child.setParent(parent);
            child.refresh();
            cluster.runUntil(70);
        }
        assertThat(runs).containsExactly(60L);
    }

    @Test
    void aJobCanBeCalledWhereSchedulingIsOff() {
        LoggedWarnings log = new LoggedWarnings();
        try (TestApplication application = new TestApplication(Counting.class)) {
            assertThat(application.bean(Counting.class).purge()).isOne();
            assertThat(log.containing("@EnableScheduling")).hasSize(1);
        } finally {
            log.close();
        }
    }

    @Test
    void theNextRunWarnsOnceThatThePreviousRunDied() throws InterruptedException {
        LockJob.of(cluster.locks.locker().job("job")).newRun(Optional::empty).recordStart(new FencingToken(1));
        cluster.start(Hourly.class);
        LoggedWarnings log = new LoggedWarnings("io.locker.jobs");
        cluster.runUntil(130);
        log.close();
        assertThat(log.containing("has died")).hasSize(1);
    }

    static class Disguising implements SchedulingConfigurer {
        @Override
        public void configureTasks(ScheduledTaskRegistrar registrar) {
            Runnable task = registrar.getCronTaskList().get(0).getRunnable();
            registrar.setCronTasksList(new ArrayList<>());
            registrar.addCronTask(new FutureTask<>(task, true), "@hourly");
        }
    }

    @Test
    void aTaskWrapperThatHidesTheJobsMethodFailsTheStart() {
        assertThatThrownBy(() -> cluster.start(Hourly.class, Disguising.class))
                .hasMessageContainingAll("Hourly.run", "toString()");
    }

    static class OnlyLocked {
        @Scheduled(cron = "@hourly")
        @Locked("a")
        void repeats() {}

        @Scheduled(cron = "@hourly")
        @Locked(value = "b", holdAtLeast = "1m")
        void lingers() {}
    }

    @Test
    void aScheduledLockedMethodGetsOneHint() {
        LoggedWarnings log = new LoggedWarnings();
        try {
            cluster.start(OnlyLocked.class, Hourly.class);
            cluster.runUntil(130);
            assertThat(log.containing("@LockedJob")).singleElement().asString().endsWith("OnlyLocked.repeats");
        } finally {
            log.close();
        }
    }
}

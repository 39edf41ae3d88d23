package io.locker.spring;

import static io.locker.spring.JobCluster.START;
import static org.assertj.core.api.Assertions.assertThat;

import io.locker.Locker;
import io.locker.api.DistributedJob;
import io.locker.api.JobState;
import io.locker.spring.JobCluster.Instance;
import io.locker.spring.JobCluster.Reporter;
import io.locker.spring.boot.LockerAutoConfiguration;
import io.locker.testkit.Await;
import io.locker.testsupport.server.RedisLaunchConfig;
import io.locker.testsupport.server.TestServer;
import io.locker.testsupport.server.TestServers;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.config.CustomScopeConfigurer;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.task.TaskSchedulingAutoConfiguration;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Scope;
import org.springframework.context.support.SimpleThreadScope;
import org.springframework.core.env.MapPropertySource;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.concurrent.SimpleAsyncTaskScheduler;

/** Reads the whole log of applications with jobs, and fails on any warning that it does not expect. */
@Isolated
@Tag("ci")
class LockedJobLogTest {
    @AutoClose
    private final JobCluster cluster = new JobCluster();

    @AutoClose
    private final WholeLog log = new WholeLog();

    private final DistributedJob job = cluster.locks.locker().job("report");
    private final List<Instance> up = new ArrayList<>();
    private long minute;

    @Scope("refresh")
    static class Report extends Reporter {
        @Scheduled(cron = "${cron}")
        @LockedJob(value = "report", catchUp = "6h")
        public void run() {
            reports.sendAll();
        }
    }

    static class RefreshScope {
        @Bean
        static CustomScopeConfigurer scopes() {
            CustomScopeConfigurer scopes = new CustomScopeConfigurer();
            scopes.addScope("refresh", new SimpleThreadScope() {
                @Override
                public void registerDestructionCallback(String name, Runnable callback) {
                    // The inherited method only logs a warning.
                }
            });
            return scopes;
        }
    }

    private void start(String application, String cron) {
        Instance instance = cluster.start(
                START.plusSeconds(60 * minute),
                Map.of("spring.application.name", application, "cron", cron),
                RefreshScope.class,
                Report.class);
        instance.context().getBean(Report.class);
        up.add(instance);
    }

    private void stopOldest() {
        up.remove(0).context().close();
    }

    private void runUntil(int hour, int minutes) {
        long end = hour * 60L + minutes;
        while (minute < end) {
            up.forEach(instance -> instance.scheduler().runDue());
            skip(10);
        }
    }

    private void skip(long minutes) {
        cluster.skip(minutes);
        minute += minutes;
    }

    private void awaitNextTick(int hour, int minutes) {
        Optional<Instant> next = Optional.of(START.plusSeconds(3_600L * hour + 60L * minutes));
        Await.until(
                "the tick is announced", () -> job.inspectSchedule().nextTick().equals(next));
    }

    /** Awaits warnings with these texts, checks that there are no others, and forgets the log. */
    private void expectWarnings(String... texts) {
        Await.until(
                "the warnings are logged",
                () -> Stream.of(texts).allMatch(text -> log.warnings().stream().anyMatch(line -> line.contains(text))));
        assertThat(log.warnings()).allMatch(line -> Stream.of(texts).anyMatch(line::contains));
        log.clear();
    }

    @Test
    void aDayOfOperationsWarnsOnlyOfWhatCostsTicks() throws InterruptedException {
        start("shop", "0 0 * * * *");
        start("shop", "0 0 * * * *");
        awaitNextTick(1, 0);
        runUntil(1, 50);
        deployNewSchedule();
        refreshBean();
        job.pause();
        runUntil(9, 0);
        job.resume();
        sitOutAnOutage();
        assertThat(job.inspectSchedule().missedCount()).isZero();
        assertThat(job.inspect().state()).isEqualTo(JobState.SUCCEEDED);
        expectWarnings();

        occupyOneScheduler();
        expectWarnings("spring.task.scheduling.pool.size");
        assertThat(job.inspectSchedule().missedCount()).isZero();

        catchUpAfterDowntime();
        expectWarnings("has missed ticks");
        runUntil(24, 0);
        expectWarnings();
        assertThat(job.inspectSchedule().missedCount()).isOne();
    }

    /** An old instance runs its last tick after the new one has announced its schedule. */
    private void deployNewSchedule() {
        start("shop", "0 30 */2 * * *");
        awaitNextTick(2, 30);
        stopOldest();
        runUntil(2, 10);
        stopOldest();
        start("shop", "0 30 */2 * * *");
        awaitNextTick(2, 30);
        runUntil(4, 0);
    }

    private void refreshBean() {
        AnnotationConfigApplicationContext context = up.get(0).context();
        context.getBeanFactory().destroyScopedBean(context.getBeanNamesForType(Report.class)[0]);
        context.getBean(Report.class);
        runUntil(5, 0);
    }

    private void sitOutAnOutage() {
        runUntil(10, 30);
        cluster.beginOutage();
        runUntil(11, 0);
        cluster.endOutage();
        runUntil(12, 0);
        assertThat(up).allMatch(instance -> instance.scheduler().errors.size() == 1);
        assertThat(log.containing("reaches the backend again")).hasSize(2);
        assertThat(log.containing("runs now")).hasSize(1);
    }

    private void occupyOneScheduler() {
        Instance busy = up.remove(0);
        runUntil(15, 0);
        up.add(busy);
        runUntil(16, 0);
    }

    private void catchUpAfterDowntime() {
        stopOldest();
        stopOldest();
        skip(180);
        start("shop", "0 30 */2 * * *");
        start("shop", "0 30 */2 * * *");
        Optional<Instant> now = Optional.of(START.plusSeconds(60 * minute));
        Await.until(
                "both offer the tick",
                () -> up.stream()
                        .allMatch(instance -> instance.scheduler().nextCall().equals(now)));
        runUntil(20, 0);
        assertThat(log.containing("catches up")).hasSize(1);
    }

    @Test
    void instancesThatKeepDifferentSchedulesAreWarned() {
        // No tick is at the start: the scheduler's clock stands still, so the instance seems older than that tick.
        start("shop", "0 20/20 * * * *");
        awaitNextTick(0, 20);
        start("shop", "0 10/20 * * * *");
        awaitNextTick(0, 10);
        runUntil(0, 20);
        expectWarnings();
        Await.until("the instances warn", () -> {
            runUntil(0, (int) minute + 10);
            return !log.containing("the same zone").isEmpty();
        });
    }

    static class AtEachStart extends Reporter {
        @Scheduled(fixedDelayString = "${delay}")
        @LockedJob("warm-up")
        public void run() {
            reports.sendAll();
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {Long.MAX_VALUE, Integer.MAX_VALUE})
    void aDelayThatMeansOnceForEachStartGetsAWarning(long delay) {
        cluster.start(START, Map.of("delay", Long.toString(delay)), AtEachStart.class)
                .scheduler()
                .fire();
        assertThat(cluster.reports.minutes).hasSize(1);
        expectWarnings("use @Locked");
    }

    @Test
    void aLateFixedDelayIsBlamedOnTheOneThreadOfItsKind() {
        ManualScheduler scheduler = cluster.start(
                        START, Map.of("delay", "PT10M"), AtEachStart.class, SimpleAsyncTaskScheduler.class)
                .scheduler();
        cluster.runUntil(30);
        expectWarnings();
        cluster.skip(30);
        scheduler.runDue();
        expectWarnings("all fixedDelay tasks share one thread");
    }

    static class Tenant {
        private final int number;

        Tenant(int number) {
            this.number = number;
        }

        public int getNumber() {
            return number;
        }

        @Scheduled(cron = "* * * * * *")
        @LockedJob("tenant-#{number}")
        public void run() {}
    }

    @EnableScheduling
    @ImportAutoConfiguration({LockerAutoConfiguration.class, TaskSchedulingAutoConfiguration.class})
    static class Application {
        final AtomicInteger beats = new AtomicInteger();

        @Scheduled(fixedDelay = 10)
        void beat() {
            beats.incrementAndGet();
        }
    }

    /** If the one thread of the scheduler waited for each retry, these beats would take half an hour. */
    @Test
    void anOutageStallsNoOtherTaskAndLogsTwoLinesForEachJob() {
        try (TestServer redis = TestServers.own(RedisLaunchConfig.PLAIN);
                AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext()) {
            Map<String, Object> settings = Map.of(
                    "locker.at", redis.url(), "locker.lease", "10m", "management.health.locker.enabled", "false");
            context.getEnvironment().getPropertySources().addFirst(new MapPropertySource("test", settings));
            IntStream.range(0, 3).forEach(each -> context.registerBean("tenant" + each, Tenant.class, each));
            context.register(Application.class);
            context.refresh();
            DistributedJob last = context.getBean(Locker.class).job("tenant-2");
            Await.until("the jobs run", () -> last.inspect().lastSuccess().isPresent());
            log.clear();

            redis.freeze();
            Await.until(
                    "each job reports the outage",
                    () -> log.containing("keeps trying").size() >= 3);
            AtomicInteger beats = context.getBean(Application.class).beats;
            beats.set(0);
            Await.until("the other task goes on", () -> beats.get() > 200);
            redis.thaw();
            Await.until(
                    "each job reports the end",
                    () -> log.containing("reaches the backend again").size() >= 3);

            assertThat(log.containing("keeps trying")).hasSize(3);
            assertThat(log.warnings())
                    .filteredOn(line -> line.contains("name=tenant-"))
                    .allMatch(line -> line.contains("keeps trying") || line.contains("has missed ticks"));
            assertThat(log.stackTraces()).isLessThanOrEqualTo(1);
        }
    }
}

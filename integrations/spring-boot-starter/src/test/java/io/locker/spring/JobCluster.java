package io.locker.spring;

import io.locker.api.JobInfo;
import io.locker.jobs.LockJob;
import io.locker.jobs.history.JobBacklog;
import io.locker.spring.wiring.LockedPostProcessor;
import io.locker.test.TestLocker;
import io.locker.testkit.Await;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.Year;
import java.time.ZoneOffset;
import java.time.temporal.TemporalAdjusters;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.core.env.MapPropertySource;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.test.util.ReflectionTestUtils;

/** Instances of an application that share a {@link TestLocker}, each with a {@link ManualScheduler}. */
final class JobCluster implements AutoCloseable {
    /**
     * A Friday in January, and always in the future: Spring takes the first call of a fixed delay from the system's
     * clock, and that call must be due at once.
     */
    @SuppressWarnings("TimeInStaticInitializer") // any date in the future will do
    static final Instant START = Year.now(ZoneOffset.UTC)
            .plusYears(2)
            .atDay(1)
            .with(TemporalAdjusters.firstInMonth(DayOfWeek.FRIDAY))
            .atStartOfDay(ZoneOffset.UTC)
            .toInstant();

    final TestLocker locks = new TestLocker();
    final Reports reports = new Reports();
    private final List<Instance> instances = new ArrayList<>();
    private final AtomicInteger backgroundTasks = new AtomicInteger();
    private boolean inOutage;

    /** The work of all jobs, which notes the minute of each run. */
    static final class Reports {
        final List<Long> minutes = new CopyOnWriteArrayList<>();
        Runnable during = () -> {};
        private long minute;

        void sendAll() {
            minutes.add(minute);
            during.run();
        }
    }

    /** The base of the beans under test. */
    abstract static class Reporter {
        @Autowired
        Reports reports = new Reports();
    }

    record Instance(AnnotationConfigApplicationContext context, ManualScheduler scheduler) {}

    @EnableScheduling
    static class Scheduling {}

    JobCluster() {
        JobBacklog backlog = LockJob.of(locks.locker().job("any")).client().backlog();
        Executor threads = backlog.threads();
        Executor counting = task -> {
            backgroundTasks.incrementAndGet();
            threads.execute(() -> {
                try {
                    task.run();
                } finally {
                    backgroundTasks.decrementAndGet();
                }
            });
        };
        ReflectionTestUtils.setField(backlog, "threads", counting);
    }

    Instance start(Class<?>... beans) {
        return start(START, beans);
    }

    Instance start(Instant clock, Class<?>... beans) {
        return start(clock, Map.of(), beans);
    }

    Instance start(Instant clock, Map<String, Object> properties, Class<?>... beans) {
        AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext();
        context.getEnvironment().getPropertySources().addFirst(new MapPropertySource("test", properties));
        Instance instance = new Instance(context, new ManualScheduler(clock));
        context.getBeanFactory().registerSingleton("taskScheduler", instance.scheduler);
        context.getBeanFactory().registerSingleton("locker", locks.locker());
        context.getBeanFactory().registerSingleton("reports", reports);
        context.register(beans);
        context.register(Scheduling.class, CurrentHolds.class, LockedPostProcessor.class);
        context.refresh();
        instances.add(instance);
        return instance;
    }

    void beginOutage() {
        awaitBackgroundTasks();
        inOutage = true;
        locks.refuseRequests();
    }

    void endOutage() {
        inOutage = false;
        locks.reset();
    }

    /** In an outage, a task may be waiting for the clock. */
    private void awaitBackgroundTasks() {
        Await.until("the jobs' background tasks have ended", () -> inOutage || backgroundTasks.get() == 0);
    }

    /** Moves all clocks, and runs nothing. Waits for background tasks first, so that none seems to take minutes. */
    void skip(long minutes) {
        awaitBackgroundTasks();
        reports.minute += minutes;
        instances.forEach(each -> each.scheduler.now = each.scheduler.now.plus(Duration.ofMinutes(minutes)));
        locks.advance(Duration.ofMinutes(minutes));
    }

    /** Runs what is due in steps of ten minutes, which the real duration of a test cannot blur. */
    void runUntil(long minute) {
        while (reports.minute < minute) {
            instances.forEach(each -> each.scheduler.runDue());
            skip(10);
        }
    }

    JobInfo inspect(String job) {
        return locks.locker().job(job).inspect();
    }

    @Override
    public void close() {
        instances.forEach(each -> each.context.close());
        locks.close();
    }
}

package io.locker.spring;

import io.locker.api.JobInfo;
import io.locker.test.TestLocker;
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
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.core.env.MapPropertySource;
import org.springframework.scheduling.annotation.EnableScheduling;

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

    /** Moves all clocks, and runs nothing. */
    void skip(long minutes) {
        reports.minute += minutes;
        locks.advance(Duration.ofMinutes(minutes));
        instances.forEach(each -> each.scheduler.now = each.scheduler.now.plus(Duration.ofMinutes(minutes)));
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

package io.locker.spring;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.ScheduledFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.springframework.scheduling.TaskScheduler;
import org.springframework.scheduling.Trigger;

/** Passes all tasks to the application's scheduler, and wraps those of jobs so that a call knows its schedule. */
final class JobAwareScheduler implements TaskScheduler {
    private final TaskScheduler scheduler;
    private final ScheduledJobs jobs;

    JobAwareScheduler(TaskScheduler scheduler, ScheduledJobs jobs) {
        this.scheduler = scheduler;
        this.jobs = jobs;
    }

    @Override
    public Clock getClock() {
        return scheduler.getClock();
    }

    @Override
    public @Nullable ScheduledFuture<?> schedule(Runnable task, Trigger trigger) {
        return jobs.recognize(task)
                ? new CronJobTask(task, jobs, scheduler, trigger).start()
                : scheduler.schedule(task, trigger);
    }

    @Override
    public ScheduledFuture<?> schedule(Runnable task, Instant start) {
        return scheduler.schedule(task, start);
    }

    @Override
    public ScheduledFuture<?> scheduleAtFixedRate(Runnable task, Instant start, Duration period) {
        return repeat(task, period, false, each -> scheduler.scheduleAtFixedRate(each, start, period));
    }

    @Override
    public ScheduledFuture<?> scheduleAtFixedRate(Runnable task, Duration period) {
        return repeat(task, period, false, each -> scheduler.scheduleAtFixedRate(each, period));
    }

    @Override
    public ScheduledFuture<?> scheduleWithFixedDelay(Runnable task, Instant start, Duration delay) {
        return repeat(task, delay, true, each -> scheduler.scheduleWithFixedDelay(each, start, delay));
    }

    @Override
    public ScheduledFuture<?> scheduleWithFixedDelay(Runnable task, Duration delay) {
        return repeat(task, delay, true, each -> scheduler.scheduleWithFixedDelay(each, delay));
    }

    private ScheduledFuture<?> repeat(
            Runnable task, Duration interval, boolean countsFromEnd, Function<Runnable, ScheduledFuture<?>> schedule) {
        return jobs.recognize(task)
                ? new IntervalJobTask(task, jobs, scheduler, interval, countsFromEnd).start(schedule)
                : schedule.apply(task);
    }
}

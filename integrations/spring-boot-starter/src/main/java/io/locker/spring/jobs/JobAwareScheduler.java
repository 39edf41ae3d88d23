package io.locker.spring.jobs;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.ScheduledFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.springframework.scheduling.TaskScheduler;
import org.springframework.scheduling.Trigger;

/**
 * Passes all tasks to the application's scheduler, and wraps those of jobs so that a call knows its schedule.
 *
 * <p>Locker must know for which tick the scheduler is calling a job. Rounding the current time to the nearest tick
 * would misjudge early and late calls. In Spring, only a {@code Trigger} learns the scheduled time, so the starter
 * wraps the scheduler. Spring hides which method a task calls, so the starter recognizes a task by its
 * {@code toString()}, as the actuator does.
 */
record JobAwareScheduler(TaskScheduler scheduler, ScheduledJobs jobs) implements TaskScheduler {
    @Override
    public Clock getClock() {
        return scheduler.getClock();
    }

    @Override
    public @Nullable ScheduledFuture<?> schedule(Runnable task, Trigger trigger) {
        JobTask.Target target = jobs.recognize(task, JobTimetable::awaitsCron).orElse(null);
        return target == null ? scheduler.schedule(task, trigger) : new CronJobTask(target, scheduler, trigger).start();
    }

    @Override
    public ScheduledFuture<?> schedule(Runnable task, Instant start) {
        return scheduler.schedule(task, start);
    }

    @Override
    public ScheduledFuture<?> scheduleAtFixedRate(Runnable task, Instant start, Duration period) {
        return repeat(task, start, period, false, each -> scheduler.scheduleAtFixedRate(each, start, period));
    }

    @Override
    public ScheduledFuture<?> scheduleAtFixedRate(Runnable task, Duration period) {
        return repeat(task, null, period, false, each -> scheduler.scheduleAtFixedRate(each, period));
    }

    @Override
    public ScheduledFuture<?> scheduleWithFixedDelay(Runnable task, Instant start, Duration delay) {
        return repeat(task, start, delay, true, each -> scheduler.scheduleWithFixedDelay(each, start, delay));
    }

    @Override
    public ScheduledFuture<?> scheduleWithFixedDelay(Runnable task, Duration delay) {
        return repeat(task, null, delay, true, each -> scheduler.scheduleWithFixedDelay(each, delay));
    }

    private ScheduledFuture<?> repeat(
            Runnable task,
            @Nullable Instant start,
            Duration interval,
            boolean countsFromEnd,
            Function<Runnable, ScheduledFuture<?>> schedule) {
        JobTask.Target target =
                jobs.recognize(task, JobTimetable::awaitsInterval).orElse(null);
        return target == null
                ? schedule.apply(task)
                : new IntervalJobTask(target, scheduler, interval, countsFromEnd).start(start, schedule);
    }
}

package io.locker.spring.jobs;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.locker.jobs.history.Timetable;
import java.lang.annotation.Target;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Delayed;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.scheduling.TaskScheduler;

/**
 * A job with a fixed rate or delay. After a call that came too early, it moves its schedule to the time at which the
 * job is due. Otherwise a restart, or the end of the instance that ran last, could double an interval.
 *
 * <p>Quarkus has no API to move a schedule, so its jobs do not do this.
 */
final class IntervalJobTask extends JobTask {
    private final Duration interval;
    private final boolean countsFromEnd;
    private final MovableFuture future = new MovableFuture();

    IntervalJobTask(Target target, TaskScheduler scheduler, Duration interval, boolean countsFromEnd) {
        super(target, scheduler);
        this.interval = interval;
        this.countsFromEnd = countsFromEnd;
    }

    /** Schedules this task. Without a first call, the scheduler makes it at once. */
    ScheduledFuture<?> start(@Nullable Instant firstCall, Function<Runnable, ScheduledFuture<?>> schedule) {
        JobTimetable timetable = job.timetable();
        timetable.setClock(schedulersClock());
        timetable.setInterval(new Timetable.Interval(
                interval, countsFromEnd, Objects.requireNonNullElse(firstCall, timetable.now())));
        future.moveTo(() -> schedule.apply(this));
        job.taskScheduled(this);
        return future;
    }

    @Override
    public void run() {
        fire(called -> {
            job.timetable().interval().ifPresent(called.timetable()::setInterval);
            return Optional.of(called.scheduled().offerInterval(this));
        });
    }

    @Override
    public boolean isCancelled() {
        return future.isCancelled();
    }

    @Override
    void cancel() {
        future.cancel(false);
    }

    @Override
    public void moveNextCall(Duration delay) {
        try {
            Instant due = job.timetable().now().plus(delay);
            future.moveTo(() -> countsFromEnd
                    ? scheduler.scheduleWithFixedDelay(this, due, interval)
                    : scheduler.scheduleAtFixedRate(this, due, interval));
        } catch (RejectedExecutionException shuttingDown) {
            // The present schedule stays.
        }
    }

    /** Spring's router of tasks shows the clock of their scheduler only to a trigger; this one never fires. */
    private Clock schedulersClock() {
        AtomicReference<Clock> clock = new AtomicReference<>(scheduler.getClock());
        ScheduledFuture<?> _ = scheduler.schedule(this, context -> {
            clock.set(context.getClock());
            return null;
        });
        return Objects.requireNonNull(clock.get());
    }

    /** Stands for whichever schedule is current. Like the future of any periodic task, it ends by cancellation. */
    private static final class MovableFuture extends CompletableFuture<Object> implements ScheduledFuture<Object> {
        @GuardedBy("this")
        private @Nullable ScheduledFuture<?> current;

        synchronized void moveTo(Supplier<ScheduledFuture<?>> schedule) {
            if (!isCancelled()) {
                ScheduledFuture<?> previous = current;
                current = schedule.get();
                if (previous != null) {
                    previous.cancel(false);
                }
            }
        }

        @Override
        public synchronized boolean cancel(boolean interrupt) {
            if (current != null) {
                current.cancel(interrupt);
            }
            return super.cancel(interrupt);
        }

        @Override
        public synchronized long getDelay(TimeUnit unit) {
            return current == null ? 0 : current.getDelay(unit);
        }

        @Override
        public int compareTo(Delayed other) {
            return Long.compare(getDelay(TimeUnit.NANOSECONDS), other.getDelay(TimeUnit.NANOSECONDS));
        }
    }
}

package io.locker.spring;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.locker.jobs.IntervalCondition;
import io.locker.jobs.RunCondition;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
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
 */
final class IntervalJobTask extends JobTask {
    private final TaskScheduler scheduler;
    private final Duration interval;
    private final boolean countsFromEnd;
    private final MovableFuture future = new MovableFuture();
    private volatile @Nullable IntervalCondition condition;

    IntervalJobTask(
            Runnable task, ScheduledJobs jobs, TaskScheduler scheduler, Duration interval, boolean countsFromEnd) {
        super(task, jobs);
        this.scheduler = scheduler;
        this.interval = interval;
        this.countsFromEnd = countsFromEnd;
    }

    ScheduledFuture<?> start(Function<Runnable, ScheduledFuture<?>> schedule) {
        future.moveTo(() -> schedule.apply(this));
        return future;
    }

    @Override
    public void run() {
        fire(this::conditionOf);
        IntervalCondition checked = condition;
        Duration early = checked == null ? Duration.ZERO : checked.untilDue();
        if (!early.isZero()) {
            try {
                Instant due = schedulersTime().plus(early);
                future.moveTo(() -> countsFromEnd
                        ? scheduler.scheduleWithFixedDelay(this, due, interval)
                        : scheduler.scheduleAtFixedRate(this, due, interval));
            } catch (RejectedExecutionException shuttingDown) {
                // The present schedule stays.
            }
        }
    }

    private synchronized RunCondition conditionOf(JobMethod job) {
        IntervalCondition shared =
                Objects.requireNonNullElseGet(condition, () -> job.job().every(interval, countsFromEnd));
        condition = shared;
        job.timetable().setInterval(interval);
        return shared;
    }

    /** Spring's router of tasks shows the clock of their scheduler only to a trigger; this one never fires. */
    private Instant schedulersTime() {
        AtomicReference<Clock> clock = new AtomicReference<>(scheduler.getClock());
        ScheduledFuture<?> unused = scheduler.schedule(this, context -> {
            clock.set(context.getClock());
            return null;
        });
        return Objects.requireNonNull(clock.get()).instant();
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

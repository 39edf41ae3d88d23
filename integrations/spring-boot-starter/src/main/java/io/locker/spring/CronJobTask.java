package io.locker.spring;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.locker.jobs.RunCondition;
import io.locker.jobs.TickCondition;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledFuture;
import org.jspecify.annotations.Nullable;
import org.springframework.scheduling.TaskScheduler;
import org.springframework.scheduling.Trigger;
import org.springframework.scheduling.TriggerContext;
import org.springframework.scheduling.support.SimpleTriggerContext;

/**
 * Gives each call of a cron schedule the tick that its trigger has computed, however early or late the call begins.
 *
 * <p>A scheduler that hands calls to other threads asks for the next tick before the call has begun, and may drop a
 * call. So a call takes the latest pending tick that is due, and the calls that it has overtaken do nothing.
 */
final class CronJobTask extends JobTask {
    /** A call that is earlier than this was scheduled by a clock that has since been corrected. */
    private static final Duration CLOCK_STEP = Duration.ofMinutes(1);

    private static final Duration FIRST_PAUSE = Duration.ofMillis(50);
    private static final Duration LAST_PAUSE = Duration.ofMillis(400);

    private final TaskScheduler scheduler;
    private final Trigger trigger;

    @GuardedBy("this")
    private final NavigableSet<Instant> pending = new TreeSet<>();

    @GuardedBy("this")
    private int overtaken;

    private volatile @Nullable ScheduledFuture<?> schedule;
    private volatile Clock clock = Clock.system(ZoneId.systemDefault());

    CronJobTask(Runnable task, ScheduledJobs jobs, TaskScheduler scheduler, Trigger trigger) {
        super(task, jobs);
        this.scheduler = scheduler;
        this.trigger = trigger;
    }

    @Nullable
    ScheduledFuture<?> start() {
        schedule = scheduler.schedule(this, this::nextTick);
        return schedule;
    }

    /** Spring's trigger never goes back behind its last tick, so it starts afresh after a clock that was far ahead. */
    private synchronized @Nullable Instant nextTick(TriggerContext context) {
        clock = context.getClock();
        Instant last = context.lastScheduledExecution();
        boolean wasAhead = last != null && last.isAfter(clock.instant().plus(CLOCK_STEP));
        if (wasAhead) {
            overtaken += pending.size();
            pending.clear();
        }
        Instant tick = trigger.nextExecution(wasAhead ? new SimpleTriggerContext(clock) : context);
        if (tick != null) {
            pending.add(tick);
        }
        return tick;
    }

    @Override
    public void run() {
        Instant tick = takeTick();
        if (tick != null) {
            new Attempt(tick, FIRST_PAUSE).run();
        }
    }

    private synchronized @Nullable Instant takeTick() {
        NavigableSet<Instant> due = pending.headSet(clock.instant(), true);
        Instant tick = due.pollLast();
        if (tick != null) {
            overtaken += due.size();
            due.clear();
            return tick;
        }
        if (overtaken > 0) {
            overtaken--;
            return null;
        }
        return pending.pollFirst();
    }

    /**
     * One attempt to start a tick. If the tick has not started and the lock is held, the scheduler gets a few more
     * attempts: clocks that differ by whole periods offer different ticks at the same moment, and all of them are to
     * run.
     */
    private final class Attempt extends JobTask {
        private final Instant tick;
        private final Duration pause;
        private @Nullable TickCondition condition;

        Attempt(Instant tick, Duration pause) {
            super(CronJobTask.this);
            this.tick = tick;
            this.pause = pause;
        }

        @Override
        public void run() {
            ScheduledFuture<?> current = schedule;
            if (current != null && current.isCancelled()) {
                return;
            }
            fire(this::conditionOf);
            if (condition != null && condition.wasLeftOpen() && pause.compareTo(LAST_PAUSE) <= 0) {
                try {
                    ScheduledFuture<?> unused = scheduler.schedule(
                            new Attempt(tick, pause.multipliedBy(2)),
                            clock.instant().plus(pause));
                } catch (RejectedExecutionException shuttingDown) {
                    // The tick is left to the other instances.
                }
            }
        }

        private RunCondition conditionOf(JobMethod job) {
            job.timetable().setClock(clock);
            condition = job.job().onceFor(tick, job.timetable().tickAfter(tick).orElse(tick));
            return condition;
        }
    }
}

package io.locker.spring.jobs;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.lang.annotation.Target;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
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

    private final Trigger trigger;

    @GuardedBy("this")
    private final NavigableSet<Instant> pending = new TreeSet<>();

    @GuardedBy("this")
    private int overtaken;

    private volatile @Nullable ScheduledFuture<?> schedule;
    private volatile Clock clock = Clock.system(ZoneId.systemDefault());

    CronJobTask(Target target, TaskScheduler scheduler, Trigger trigger) {
        super(target, scheduler);
        this.trigger = trigger;
    }

    @Nullable
    ScheduledFuture<?> start() {
        job.timetable().addTrigger(trigger);
        schedule = scheduler.schedule(this, this::nextTick);
        job.taskScheduled(this);
        return schedule;
    }

    /** Spring's trigger never goes back behind its last tick, so it starts afresh after a clock that was far ahead. */
    private synchronized @Nullable Instant nextTick(TriggerContext context) {
        clock = context.getClock();
        job.timetable().setClock(clock);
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
            fire(called -> Optional.of(called.scheduled().offerTick(tick, this)));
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

    @Override
    void cancel() {
        ScheduledFuture<?> current = schedule;
        if (current != null) {
            current.cancel(false);
        }
    }

    @Override
    public boolean isCancelled() {
        ScheduledFuture<?> current = schedule;
        return current != null && current.isCancelled();
    }
}

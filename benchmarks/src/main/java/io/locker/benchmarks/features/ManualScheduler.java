package io.locker.benchmarks.features;

import static java.util.Objects.requireNonNull;

import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.concurrent.ScheduledFuture;
import org.jspecify.annotations.Nullable;
import org.springframework.scheduling.Trigger;
import org.springframework.scheduling.concurrent.SimpleAsyncTaskScheduler;
import org.springframework.scheduling.support.SimpleTriggerContext;

/** A scheduler for Spring that calls its one cron task only on demand, so that no tick has to be awaited. */
@SuppressWarnings("serial") // never serialized
final class ManualScheduler extends SimpleAsyncTaskScheduler {
    private @Nullable Runnable task;
    private @Nullable Trigger trigger;

    @Override
    public @Nullable ScheduledFuture<?> schedule(Runnable task, Trigger trigger) {
        this.task = task;
        this.trigger = trigger;
        return null;
    }

    /** Asks the trigger for a tick just before it is due, and calls the task on this thread. */
    void fire(Instant tick) {
        Clock justBefore = Clock.fixed(tick.minusMillis(1), ZoneOffset.UTC);
        Instant _ = requireNonNull(trigger).nextExecution(new SimpleTriggerContext(justBefore));
        requireNonNull(task).run();
    }
}

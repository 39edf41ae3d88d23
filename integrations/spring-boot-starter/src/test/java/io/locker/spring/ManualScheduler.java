package io.locker.spring;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Delayed;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.springframework.scheduling.TaskScheduler;
import org.springframework.scheduling.Trigger;
import org.springframework.scheduling.support.SimpleTriggerContext;

/** A scheduler with a clock of its own. A test moves that clock, and the due tasks run on the test's thread. */
final class ManualScheduler implements TaskScheduler {
    final List<RuntimeException> errors = new ArrayList<>();
    volatile Instant now;

    /** Runs a call; one that only stores it stands for a scheduler with a thread for each call. */
    Consumer<Runnable> executor = Runnable::run;

    private final List<Entry> entries = new CopyOnWriteArrayList<>();

    private final class Entry extends CompletableFuture<Object> implements ScheduledFuture<Object> {
        private final Runnable task;
        private final Function<Instant, Instant> following;
        private Instant due;

        Entry(Runnable task, Instant due, Function<Instant, Instant> following) {
            this.task = task;
            this.due = due;
            this.following = following;
            entries.add(this);
        }

        void fire() {
            try {
                executor.accept(task);
            } catch (RuntimeException e) {
                errors.add(e);
            }
            due = following.apply(due);
        }

        @Override
        public long getDelay(TimeUnit unit) {
            return unit.convert(Duration.between(now, due));
        }

        @Override
        public int compareTo(Delayed other) {
            return due.compareTo(((Entry) other).due);
        }
    }

    ManualScheduler(Instant now) {
        this.now = now;
    }

    private Optional<Entry> first() {
        return entries.stream().filter(entry -> !entry.isCancelled()).min(Entry::compareTo);
    }

    Optional<Instant> nextCall() {
        return first().map(entry -> entry.due);
    }

    /** Makes the next call, whatever the clock says. */
    void fire() {
        first().orElseThrow().fire();
    }

    /** Moves the clock to the next call, and makes it. */
    void tick() {
        now = nextCall().orElseThrow();
        fire();
    }

    void runDue() {
        while (nextCall().filter(due -> !due.isAfter(now)).isPresent()) {
            fire();
        }
    }

    @Override
    public Clock getClock() {
        return ((InstantSource) () -> now).withZone(ZoneOffset.UTC);
    }

    @Override
    public @Nullable ScheduledFuture<?> schedule(Runnable task, Trigger trigger) {
        SimpleTriggerContext context = new SimpleTriggerContext(getClock());
        Instant first = trigger.nextExecution(context);
        return first == null
                ? null
                : new Entry(task, first, last -> {
                    context.update(last, now, now);
                    return Objects.requireNonNull(trigger.nextExecution(context));
                });
    }

    @Override
    public ScheduledFuture<?> schedule(Runnable task, Instant start) {
        return new Entry(task, start, last -> Instant.MAX);
    }

    @Override
    public ScheduledFuture<?> scheduleAtFixedRate(Runnable task, Instant start, Duration period) {
        return new Entry(task, start, last -> last.plus(period));
    }

    @Override
    public ScheduledFuture<?> scheduleAtFixedRate(Runnable task, Duration period) {
        return scheduleAtFixedRate(task, now, period);
    }

    @Override
    public ScheduledFuture<?> scheduleWithFixedDelay(Runnable task, Instant start, Duration delay) {
        return new Entry(task, start, last -> now.plus(delay));
    }

    @Override
    public ScheduledFuture<?> scheduleWithFixedDelay(Runnable task, Duration delay) {
        return scheduleWithFixedDelay(task, now, delay);
    }
}

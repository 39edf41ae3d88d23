package io.locker.testkit;

import io.locker.spi.TimeSource;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/**
 * A clock that runs like {@link PauseFreeTime}, and that a test can also advance, so that it need not wait for a lease.
 * Use one for each test, and only where the backend and all its clients share it. Safe for any thread.
 */
public final class SkippingTime implements TimeSource {
    private final AtomicLong skipped = new AtomicLong();
    private final Set<Alarm> pending = ConcurrentHashMap.newKeySet();

    /** Creates a clock that has skipped nothing. */
    public SkippingTime() {}

    @Override
    public long nanos() {
        return PauseFreeTime.INSTANCE.nanos() + skipped.get();
    }

    @Override
    public boolean followsRealTime() {
        return true;
    }

    @Override
    public Timer at(long atNanos, Runnable task) {
        Alarm alarm = new Alarm(atNanos, task);
        pending.add(alarm);
        alarm.set();
        return alarm;
    }

    /**
     * Advances the clock, and returns when the tasks that fell due have begun. They run on the clock's thread.
     *
     * @param time the time to skip
     */
    public void skip(Duration time) {
        skipped.addAndGet(time.toNanos());
        long now = nanos();
        pending.forEach(Alarm::set);
        Await.until("the due timers ring", () -> pending.stream().allMatch(alarm -> alarm.atNanos - now > 0));
    }

    private final class Alarm implements Timer {
        private final long atNanos;
        private final Runnable task;
        private Timer timer = () -> {};

        Alarm(long atNanos, Runnable task) {
            this.atNanos = atNanos;
            this.task = task;
        }

        synchronized void set() {
            timer.cancel();
            timer = PauseFreeTime.INSTANCE.at(atNanos - skipped.get(), this::ring);
        }

        private void ring() {
            if (pending.remove(this)) {
                task.run();
            }
        }

        @Override
        public synchronized void cancel() {
            pending.remove(this);
            timer.cancel();
        }
    }
}

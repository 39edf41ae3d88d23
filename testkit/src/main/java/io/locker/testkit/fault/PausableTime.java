package io.locker.testkit.fault;

import io.locker.spi.TimeSource;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;

/** A clock whose timers and time can be paused, to simulate a stopped process or a suspended machine. */
public final class PausableTime implements TimeSource {
    private final TimeSource inner;
    private final Object lock = new Object();
    private final List<Alarm> heldUp = new ArrayList<>();
    private boolean paused;
    private boolean asleep;
    private long asleepSince;
    private long slept;

    /**
     * Creates a clock that follows the given clock.
     *
     * @param inner the clock to follow
     */
    public PausableTime(TimeSource inner) {
        this.inner = inner;
    }

    @Override
    public long nanos() {
        synchronized (lock) {
            return (asleep ? asleepSince : inner.nanos()) - slept;
        }
    }

    @Override
    public boolean followsRealTime() {
        return inner.followsRealTime();
    }

    @Override
    public Timer at(long atNanos, Runnable task) {
        Alarm alarm = new Alarm(atNanos, task);
        alarm.set();
        return alarm;
    }

    /** Holds up the timers; the clock goes on. */
    void pause() {
        synchronized (lock) {
            paused = true;
        }
    }

    /** Holds up the timers and stops the clock. */
    void sleep() {
        synchronized (lock) {
            if (!asleep) {
                asleep = true;
                asleepSince = inner.nanos();
            }
            paused = true;
        }
    }

    /** Goes on: timers that have come due meanwhile run now. */
    void resume() {
        List<Alarm> due;
        synchronized (lock) {
            if (asleep) {
                slept += inner.nanos() - asleepSince;
                asleep = false;
            }
            paused = false;
            due = List.copyOf(heldUp);
            heldUp.clear();
        }
        due.forEach(Alarm::set);
    }

    private final class Alarm implements Timer {
        private final long atNanos;
        private final Runnable task;
        private final AtomicBoolean over = new AtomicBoolean();
        private volatile Timer timer = () -> {};

        Alarm(long atNanos, Runnable task) {
            this.atNanos = atNanos;
            this.task = task;
        }

        void set() {
            timer = inner.at(inner.nanos() + Math.max(0, atNanos - nanos()), this::ring);
            if (over.get()) {
                timer.cancel();
            }
        }

        private void ring() {
            synchronized (lock) {
                if (paused) {
                    heldUp.add(this);
                    return;
                }
            }
            if (nanos() - atNanos < 0) {
                set();
            } else if (over.compareAndSet(false, true)) {
                task.run();
            }
        }

        @Override
        public void cancel() {
            over.set(true);
            timer.cancel();
        }
    }
}

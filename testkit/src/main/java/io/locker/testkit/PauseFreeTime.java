package io.locker.testkit;

import io.locker.spi.TimeSource;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/**
 * A clock that stops while this process is {@linkplain PauseMeter paused} or its timers fall behind, so that a pause of
 * the machine cannot expire a lease. Use it only where the backend and all its clients share it, because a server's
 * clock keeps running.
 */
public final class PauseFreeTime implements TimeSource {
    /** The clock of this process. */
    public static final TimeSource INSTANCE = new PauseFreeTime();

    private PauseFreeTime() {}

    @Override
    public long nanos() {
        return PauseMeter.MEASURED.withoutPauses(System::nanoTime);
    }

    @Override
    public boolean followsRealTime() {
        return true;
    }

    @Override
    public Timer at(long atNanos, Runnable task) {
        Alarm alarm = new Alarm(atNanos, task);
        alarm.set();
        return alarm;
    }

    /** A timer of the machine, which is set again if a pause made it ring too early. */
    private final class Alarm implements Timer {
        private final long atNanos;
        private final Runnable task;
        private volatile Timer timer = () -> {};
        private volatile boolean cancelled;

        Alarm(long atNanos, Runnable task) {
            this.atNanos = atNanos;
            this.task = task;
        }

        void set() {
            long left = Math.max(0, atNanos - nanos());
            Future<?> ringing = PauseMeter.TIMERS.schedule(this::ring, left, TimeUnit.NANOSECONDS);
            timer = () -> ringing.cancel(false);
        }

        private void ring() {
            if (cancelled) {
                return;
            }
            if (nanos() - atNanos < 0) {
                set();
            } else {
                task.run();
            }
        }

        @Override
        public void cancel() {
            cancelled = true;
            timer.cancel();
        }
    }
}

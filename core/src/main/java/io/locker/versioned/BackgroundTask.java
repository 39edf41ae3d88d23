package io.locker.versioned;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.locker.internal.concurrent.DaemonThreads;
import io.locker.spi.TimeSource;
import java.lang.System.Logger.Level;
import org.jspecify.annotations.Nullable;

/** Runs a clean-up after a delay, on a thread that ends with it. Runs never overlap. This class is thread-safe. */
final class BackgroundTask {
    private final TimeSource time;
    private final Runnable work;
    private final Object mutex = new Object();

    @GuardedBy("mutex")
    private TimeSource.@Nullable Timer timer;

    @GuardedBy("mutex")
    private boolean running;

    @GuardedBy("mutex")
    private boolean requested;

    @GuardedBy("mutex")
    private long requestedAt;

    @GuardedBy("mutex")
    private boolean closed;

    BackgroundTask(TimeSource time, Runnable work) {
        this.time = time;
        this.work = work;
    }

    /** Schedules a run, unless one is already scheduled. */
    void schedule(long delayNanos) {
        scheduleAt(time.nanos() + delayNanos);
    }

    /** Schedules a run for a moment on the clock, unless one is already scheduled. */
    void scheduleAt(long moment) {
        synchronized (mutex) {
            if (!requested) {
                requested = true;
                requestedAt = moment;
                startTimer();
            }
        }
    }

    @GuardedBy("mutex")
    private void startTimer() {
        if (requested && !running && !closed) {
            timer = time.at(requestedAt, () -> DaemonThreads.start("locker-cleanup", this::run));
        }
    }

    private void run() {
        synchronized (mutex) {
            if (closed) {
                return;
            }
            requested = false;
            running = true;
        }
        try {
            work.run();
        } catch (RuntimeException e) {
            System.getLogger(BackgroundTask.class.getName()).log(Level.DEBUG, "A clean-up of the store failed.", e);
        } finally {
            finish();
        }
    }

    private void finish() {
        synchronized (mutex) {
            running = false;
            startTimer();
        }
    }

    /** Cancels all future runs. */
    void close() {
        synchronized (mutex) {
            closed = true;
            if (timer != null) {
                timer.cancel();
            }
        }
    }
}

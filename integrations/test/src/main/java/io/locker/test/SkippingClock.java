package io.locker.test;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.locker.spi.TimeSource;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/** The system's clock, which can also skip ahead. It runs by itself, so a time to wait ends without the test's help. */
final class SkippingClock implements TimeSource {
    private final TimeSource system = TimeSource.system();
    private final AtomicLong skipped = new AtomicLong();
    private final Set<Task> pending = ConcurrentHashMap.newKeySet();

    private final class Task implements Timer {
        private final long dueAt;
        private final Runnable body;

        @GuardedBy("this")
        private Timer armed = () -> {};

        Task(long dueAt, Runnable body) {
            this.dueAt = dueAt;
            this.body = body;
        }

        synchronized void arm() {
            armed.cancel();
            if (pending.contains(this)) {
                armed = system.at(dueAt - skipped.get(), this::runOnce);
            }
        }

        void runOnce() {
            if (pending.remove(this)) {
                cancel();
                body.run();
            }
        }

        @Override
        public synchronized void cancel() {
            pending.remove(this);
            armed.cancel();
        }
    }

    @Override
    public long nanos() {
        return system.nanos() + skipped.get();
    }

    @Override
    public Timer at(long atNanos, Runnable body) {
        Task task = new Task(atNanos, body);
        pending.add(task);
        task.arm();
        return task;
    }

    /** Skips ahead, and runs on this thread what has fallen due. */
    void skip(Duration time) {
        skipped.addAndGet(time.toNanos());
        List<Task> tasks = new ArrayList<>(pending);
        tasks.sort((one, other) -> Long.signum(one.dueAt - other.dueAt));
        for (Task task : tasks) {
            if (task.dueAt - nanos() <= 0) {
                task.runOnce();
            } else {
                task.arm();
            }
        }
    }
}

package io.locker.memory;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.locker.spi.TimeSource;
import java.time.Duration;
import java.util.Comparator;
import java.util.PriorityQueue;
import org.jspecify.annotations.Nullable;

/** A clock for tests that advances only on request. Timers run on the thread that {@linkplain #advance advances} it. */
public final class VirtualTime implements TimeSource {
    private final Object guard = new Object();

    @GuardedBy("guard")
    private final PriorityQueue<Task> tasks =
            new PriorityQueue<>(Comparator.comparingLong(Task::at).thenComparingLong(Task::number));

    @GuardedBy("guard")
    private long now;

    @GuardedBy("guard")
    private long count;

    /** Creates a clock that starts at zero. */
    public VirtualTime() {}

    private record Task(long at, long number, Runnable body) {}

    @Override
    public long nanos() {
        synchronized (guard) {
            return now;
        }
    }

    @Override
    public Timer at(long atNanos, Runnable task) {
        synchronized (guard) {
            Task added = new Task(atNanos, count++, task);
            tasks.add(added);
            return () -> cancel(added);
        }
    }

    private void cancel(Task task) {
        synchronized (guard) {
            tasks.remove(task);
        }
    }

    /**
     * Advances the clock by an amount that is not negative, and runs the timers that become due, in order, on the
     * calling thread. Work that they start on other threads may still be running when this method returns.
     */
    public void advance(Duration by) {
        if (by.isNegative()) {
            throw new IllegalArgumentException("The clock must not be advanced by a negative duration. by=" + by);
        }
        long end = nanos() + by.toNanos();
        Task next = takeDue(end);
        while (next != null) {
            next.body.run();
            next = takeDue(end);
        }
    }

    private @Nullable Task takeDue(long end) {
        synchronized (guard) {
            Task first = tasks.peek();
            if (first == null || first.at > end) {
                now = Math.max(now, end);
                return null;
            }
            tasks.remove();
            now = Math.max(now, first.at);
            return first;
        }
    }
}

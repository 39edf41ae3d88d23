package io.locker.memory;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.locker.spi.TimeSource;
import java.time.Duration;
import java.util.PriorityQueue;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/** A clock for tests that advances only on request. Timers run on the thread that {@linkplain #advance advances} it. */
public final class VirtualTime implements TimeSource {
    private final ReentrantLock guard = new ReentrantLock();

    @GuardedBy("guard")
    private final PriorityQueue<Task> tasks = new PriorityQueue<>();

    @GuardedBy("guard")
    private long now;

    @GuardedBy("guard")
    private long count;

    /** Creates a clock that starts at zero. */
    public VirtualTime() {}

    private final class Task implements Timer, Comparable<Task> {
        private final long at;
        private final long number;
        private final Runnable body;

        Task(long at, long number, Runnable body) {
            this.at = at;
            this.number = number;
            this.body = body;
        }

        @Override
        public void cancel() {
            guard.lock();
            try {
                tasks.remove(this);
            } finally {
                guard.unlock();
            }
        }

        @Override
        public int compareTo(Task other) {
            int byTime = Long.compare(at, other.at);
            return byTime != 0 ? byTime : Long.compare(number, other.number);
        }

        @Override
        public boolean equals(@Nullable Object other) {
            return this == other;
        }

        @Override
        public int hashCode() {
            return Long.hashCode(number);
        }
    }

    @Override
    public long nanos() {
        guard.lock();
        try {
            return now;
        } finally {
            guard.unlock();
        }
    }

    @Override
    public Timer at(long atNanos, Runnable task) {
        guard.lock();
        try {
            Task added = new Task(atNanos, count++, task);
            tasks.add(added);
            return added;
        } finally {
            guard.unlock();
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
        guard.lock();
        try {
            Task first = tasks.peek();
            if (first == null || first.at > end) {
                now = Math.max(now, end);
                return null;
            }
            tasks.remove();
            now = Math.max(now, first.at);
            return first;
        } finally {
            guard.unlock();
        }
    }
}

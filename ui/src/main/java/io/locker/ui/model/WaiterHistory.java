package io.locker.ui.model;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.OptionalInt;
import java.util.TreeMap;

/** The highest number of blocked waiters in each step of the last half hour. Thread-safe. */
public final class WaiterHistory {
    /** The length of a step. */
    public static final Duration STEP = Duration.ofSeconds(5);

    static final int CAPACITY = 360;

    private final long origin;

    @GuardedBy("this")
    private final NavigableMap<Long, Integer> peaks = new TreeMap<>();

    WaiterHistory(long origin) {
        this.origin = origin;
    }

    synchronized void add(long now, int waiters) {
        peaks.merge(stepAt(now), waiters, Math::max);
        peaks.headMap(stepAt(now) - CAPACITY, true).clear();
    }

    /** Returns the steps up to the current one, oldest first. A step is empty if no read succeeded during it. */
    synchronized List<OptionalInt> until(long now) {
        long last = stepAt(now);
        Long first = peaks.higherKey(last - CAPACITY);
        List<OptionalInt> steps = new ArrayList<>();
        for (long step = first == null ? last + 1 : first; step <= last; step++) {
            Integer peak = peaks.get(step);
            steps.add(peak == null ? OptionalInt.empty() : OptionalInt.of(peak));
        }
        return steps;
    }

    private long stepAt(long nanos) {
        return (nanos - origin) / STEP.toNanos();
    }
}

package io.locker.testsupport.load;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;

/** Remembers the latest samples that found the processors overloaded. Safe for any thread. */
final class OverloadHistory {
    private static final int KEPT = 1_000;

    private final Duration step;
    private final Deque<Long> samples = new ArrayDeque<>();

    /** Creates a history in which each sample stands for the given time. */
    OverloadHistory(Duration step) {
        this.step = step;
    }

    synchronized void add(long nanos) {
        if (samples.size() == KEPT) {
            samples.removeFirst();
        }
        samples.addLast(nanos);
    }

    synchronized Duration since(long moment) {
        return step.multipliedBy(
                samples.stream().filter(sample -> sample - moment > 0).count());
    }
}

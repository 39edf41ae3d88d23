package io.locker.benchmarks.features;

import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;

/**
 * One use of a feature, which is timed as a whole.
 *
 * @param name the name of the lock, or the prefix of the names of several
 * @param tick for a job, a time at 03:00 UTC
 */
record Call(Feature feature, int size, String name, Instant tick) {
    /** The number of permits of each semaphore. */
    static final int LIMIT = 1_000;

    /** The work of a guarded write. Its parameter is the size. */
    static final String UPDATE = "update stock set quantity = quantity + 1 where id < ?";

    /** Returns as many names as the size says. */
    List<String> names() {
        return IntStream.range(0, size).mapToObj(index -> name + index).toList();
    }

    /** Fails the benchmark if this call did not have the expected result, because its time would be worthless. */
    void require(boolean asExpected) {
        if (!asExpected) {
            throw new IllegalStateException("A call did not do what was to be measured. call=" + this);
        }
    }
}

package io.locker.benchmarks.workload;

import java.io.Serializable;
import java.time.Duration;

/**
 * What one process does in a round: its threads repeat <em>cycles</em> of an acquire and a release.
 *
 * @param names which locks they take
 * @param clients the number of clients, each with its own connections
 * @param threads the number of threads of each client
 * @param work how long a thread waits under the lock. Outside it waits for a random time with that mean, because equal
 *     times would make releases collide with acquires
 */
public record Workload(Names names, int clients, int threads, Duration work) implements Serializable {
    /** Which locks the threads take. */
    public enum Names {
        /** Each cycle has a name that was never used before. */
        NEW,
        /** Each thread has a lock of its own. */
        OWN,
        /** All threads of all processes share one lock. */
        SHARED
    }

    /** Returns a workload of one client whose threads do not pause. */
    public static Workload of(Names names, int threads) {
        return new Workload(names, 1, threads, Duration.ZERO);
    }
}

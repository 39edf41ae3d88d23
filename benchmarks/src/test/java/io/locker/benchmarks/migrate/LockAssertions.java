package io.locker.benchmarks.migrate;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.Lock;

/** Checks of mutual exclusion between the locks of different libraries. */
final class LockAssertions {
    private LockAssertions() {}

    /** Returns whether another thread gets the lock. A re-entrant lock would let the holder's own thread in. */
    static boolean tries(Lock lock) {
        return CompletableFuture.supplyAsync(
                        () -> {
                            boolean free = lock.tryLock();
                            if (free) {
                                lock.unlock();
                            }
                            return free;
                        },
                        task -> new Thread(task).start())
                .join();
    }

    static void assertKeepsOut(Lock held, Lock other) {
        held.lock();
        try {
            assertThat(tries(other)).isFalse();
        } finally {
            held.unlock();
        }
        assertThat(tries(other)).isTrue();
    }
}

package io.locker.internal.store;

import io.locker.api.DistributedLock;
import java.time.Duration;

/** A lock whose store may pause its grants. It then looks free although a forgotten holder may still work. */
public interface PausableLock {
    /** Reads how long the pause still lasts; zero if there is none. */
    Duration remainingPause();

    /** Returns the {@linkplain #remainingPause() remaining pause} of any lock. */
    static Duration remainingPauseOf(DistributedLock lock) {
        return lock instanceof PausableLock pausable ? pausable.remainingPause() : Duration.ZERO;
    }
}

package io.locker.client;

import io.locker.api.Hold;
import java.util.Optional;

/** Acquires locks on the caller's thread. */
interface BlockingAcquirer {

    /** Waits for the lock, and throws if the wait times out. */
    Hold acquire(AcquireParameters request) throws InterruptedException;

    /** Takes the lock if it is free now. */
    Optional<Hold> tryAcquire(AcquireParameters request);
}

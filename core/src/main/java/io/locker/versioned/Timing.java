package io.locker.versioned;

import io.locker.internal.concurrent.Uninterruptibly;
import io.locker.spi.BackendProvider.OpenRequest;
import io.locker.spi.TimeSource;
import java.time.Duration;

/**
 * How the calls of one client spend time. It is chosen once, when the store is opened.
 *
 * @param waits whether a call may pause, or wait for another thread. On a test's clock it does neither, because no
 *     pause would end, and a simulation must be deterministic
 */
record Timing(TimeSource time, Duration requestTimeout, boolean waits) {

    static Timing of(OpenRequest request) {
        return new Timing(
                request.time(), request.requestTimeout(), request.time().followsRealTime());
    }

    /** Pauses the caller for the given nanoseconds, if calls may wait. */
    void pause(long nanos) {
        if (waits && nanos > 0) {
            Uninterruptibly.pause(time, nanos);
        }
    }
}

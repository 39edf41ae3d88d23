package io.locker.internal.concurrent;

import io.locker.spi.TimeSource;

/** Selects the clock by which the threads of a client wait for each other. */
public final class ThreadTime {
    private ThreadTime() {}

    /**
     * Returns the client's clock if it advances by itself, and otherwise the system's. A test that is blocked in a call
     * cannot advance its clock, so such a wait would never end.
     */
    public static TimeSource of(TimeSource client) {
        return client.followsRealTime() ? client : TimeSource.system();
    }
}

package io.locker.internal.store;

import io.locker.api.BackendUnavailableException;
import io.locker.spi.StoreProfile;

/** A store backend whose {@link StoreProfile#latestTime} comes from a reading, and drifts as that grows older. */
public interface MeasuredClock {
    /**
     * Asks the server for its time, unless that would gain little. Blocks for at most the request timeout.
     *
     * @return whether the latest time is now within a few milliseconds and a round trip of the server's clock
     * @throws BackendUnavailableException if the server did not respond; a retry is safe
     */
    boolean narrowTimeBounds();
}

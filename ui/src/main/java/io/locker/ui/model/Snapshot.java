package io.locker.ui.model;

import io.locker.api.LockName;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * What the reader knew at the end of a round.
 *
 * @param locks the locks in use, sorted by name
 * @param watched the locks that viewers have opened and that have been read, including unused ones
 * @param reading the state of the reader
 */
record Snapshot(List<ObservedLock> locks, Map<LockName, ObservedLock> watched, Scan scan, Reading reading) {

    /**
     * The state of the reader, with times on the monitor's clock.
     *
     * @param readAt the time of the last successful read, if any
     * @param observedBy when the reader had first seen every lock, since it started or since its last pause or failure
     * @param failure why the round failed, or null
     * @param paused whether the reader has stopped for lack of viewers, and has not finished a round since
     */
    record Reading(
            OptionalLong readAt,
            OptionalLong observedBy,
            @Nullable RuntimeException failure,
            boolean paused) {}

    static Snapshot empty() {
        Reading nothing = new Reading(OptionalLong.empty(), OptionalLong.empty(), null, false);
        return new Snapshot(List.of(), Map.of(), new Scan(false, 0, null, null, 0), nothing);
    }

    OptionalLong readAt() {
        return reading.readAt();
    }

    @Nullable
    RuntimeException failure() {
        return reading.failure();
    }
}

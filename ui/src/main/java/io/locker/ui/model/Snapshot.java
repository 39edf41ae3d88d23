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
 * @param readAt the time of the last successful read, if any
 * @param failure why the round failed, or null
 */
record Snapshot(
        List<ObservedLock> locks,
        Map<LockName, ObservedLock> watched,
        Scan scan,
        OptionalLong readAt,
        @Nullable RuntimeException failure) {

    static Snapshot empty() {
        return new Snapshot(List.of(), Map.of(), new Scan(false, 0, null, null, 0), OptionalLong.empty(), null);
    }
}

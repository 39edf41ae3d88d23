package io.locker.client;

import io.locker.api.LockInfo;
import io.locker.api.LockName;
import io.locker.hold.ClaimWaits;
import io.locker.spi.TimeSource;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * Describes locks for a client's timeouts. The timeouts at a crowded lock share one snapshot for a moment, because a
 * copy for each would take time and memory in proportion to the square of the queue. This class is thread-safe.
 */
final class TimeoutSnapshots {
    /** The number of holders and waiters from which a snapshot is shared. */
    static final int CROWD = 100;

    /** How long a snapshot is shared, in nanoseconds. */
    static final long SHARED_FOR = 500_000_000L;

    private final TimeSource time;
    private final Map<LockName, Snapshot> shared = new ConcurrentHashMap<>();

    /** A lock, and the fields of a message that name its holder in this process; empty if it has none. */
    record Snapshot(LockInfo lock, String localHolder) {}

    TimeoutSnapshots(TimeSource time) {
        this.time = time;
    }

    /** Returns the shared snapshot of a lock, or else one from {@code seen}, which may query the backend. */
    Snapshot of(LockName name, Supplier<LockInfo> seen) {
        Snapshot recent = shared.get(name);
        if (recent != null) {
            return recent;
        }
        LockInfo lock = seen.get();
        Snapshot taken = new Snapshot(lock, ClaimWaits.localHolder(lock));
        if (lock.holders().size() + lock.waiters().size() >= CROWD && shared.putIfAbsent(name, taken) == null) {
            time.at(time.nanos() + SHARED_FOR, () -> shared.remove(name));
        }
        return taken;
    }
}

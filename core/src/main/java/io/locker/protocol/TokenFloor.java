package io.locker.protocol;

import io.locker.api.LockName;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The highest fencing tokens that a store has granted to one client. A later claim must get a greater token; otherwise
 * the store was restored or has lost data, and the client must not hand the token out.
 *
 * <p>The lock clients of a process share one instance. This class is thread-safe.
 *
 * <p>On a backend whose revisions are not ordered across locks, the client remembers the greatest token of each lock
 * separately, for at least the last 10,000 locks that it has used.
 *
 * <p>This check keeps only one client's tokens rising. So where it can, the client also repairs the backend, for the
 * sake of clients that start later:
 *
 * <ul>
 *   <li>On etcd and ZooKeeper, a client cannot set the server's revision, so it makes empty writes until the revision
 *       is 100 above the highest that it has seen.
 *   <li>On PostgreSQL, one statement raises the epoch, which is the number in the high bits of each revision.
 *   <li>On Kafka and RabbitMQ, the client appends a command that raises the token counter.
 * </ul>
 */
public final class TokenFloor {
    /** If each lock has its own revisions, at least this many recently granted locks are tracked. */
    private static final int TRACKED_LOCKS = 10_000;

    /** Older locks are forgotten in batches of this size, because finding them takes a sort. */
    private static final int EXCESS = 2_000;

    private final boolean globalRevisions;
    private final AtomicLong highestOfAll = new AtomicLong();
    private final Map<LockName, Highest> byLock = new ConcurrentHashMap<>();
    private final AtomicLong grants = new AtomicLong();

    /** The highest token of a lock, and the number of its last grant among those of all locks. */
    private record Highest(long token, long grant) {}

    /** Creates an empty floor: one for all locks if the store has global revisions, else one per lock. */
    public TokenFloor(boolean globalRevisions) {
        this.globalRevisions = globalRevisions;
    }

    /** Returns the token that a claim made now must exceed. */
    long of(LockName name) {
        if (globalRevisions) {
            return highestOfAll.get();
        }
        Highest highest = byLock.get(name);
        return highest == null ? 0 : highest.token;
    }

    void raise(LockName name, long token) {
        if (globalRevisions) {
            highestOfAll.accumulateAndGet(token, Math::max);
            return;
        }
        long grant = grants.incrementAndGet();
        byLock.compute(name, (same, last) -> new Highest(last == null ? token : Math.max(last.token, token), grant));
        if (grant % EXCESS == 0 && byLock.size() > TRACKED_LOCKS) {
            long[] sorted =
                    byLock.values().stream().mapToLong(Highest::grant).sorted().toArray();
            long oldestKept = sorted[Math.max(0, sorted.length - TRACKED_LOCKS)];
            byLock.values().removeIf(highest -> highest.grant < oldestKept);
        }
    }
}

package io.locker.driver;

import io.locker.api.LockName;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;

/**
 * The locks that a client has used last. A failover may lose the last writes to a store, and with them a release: the
 * hold is then back, under a session that lives and has forgotten it.
 *
 * <p>A failover causes a gap in the wake-ups, after which the client reads these locks again.
 *
 * <p>No other client would ever remove such a hold. The former holder therefore releases the lock again, and honours
 * what remains of {@code holdAtLeast}. It notices such a lock at these moments:
 *
 * <ul>
 *   <li>Another client waits for the lock.
 *   <li>The former holder acquires the lock again, with the same lease.
 *   <li>The former holder's sweep reaches the lock, or its {@link RevivedHoldSearch} does.
 *   <li>The former holder reconnects. It then checks the locks that it used in the last second, and up to 256 others
 *       that it used within the last two leases.
 * </ul>
 */
final class RecentLocks {
    /** How many locks {@link #trim} leaves. This bounds the reads that each client sends after a longer outage. */
    static final int MOST = 256;

    private final Map<LockName, Use> lastUses = new ConcurrentHashMap<>();
    private final AtomicLong uses = new AtomicLong();

    /** The last use of a lock. Its number orders uses that have the same time. */
    private record Use(LockName name, long at, long number) {}

    /** Remembers a lock without blocking, and returns whether there are now enough locks for {@link #trim}. */
    boolean add(LockName name, long now) {
        lastUses.put(name, new Use(name, now, uses.incrementAndGet()));
        return lastUses.size() > MOST;
    }

    /**
     * Forgets the locks that were last used before a time, except the latest {@link #MOST} of them. Returns whether a
     * later call can forget more.
     */
    boolean trim(long before) {
        List<Use> old = oldestFirst(use -> use.at - before < 0);
        old.subList(0, Math.max(0, old.size() - MOST)).forEach(use -> lastUses.remove(use.name, use));
        return lastUses.size() > MOST;
    }

    List<LockName> usedSince(long since) {
        return oldestFirst(use -> use.at - since >= 0).stream().map(Use::name).toList();
    }

    private List<Use> oldestFirst(Predicate<Use> filter) {
        return lastUses.values().stream()
                .filter(filter)
                .sorted(Comparator.comparingLong(Use::number))
                .toList();
    }
}

package io.locker.versioned;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.locker.api.Liveness;
import io.locker.internal.store.StalledHeartbeatDetector;
import io.locker.spi.VersionedStore.Item;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether sessions have expired, and ends them. A session has expired if this client has seen the same version
 * of its key for a whole time to live, or if the server's clock has passed the time in its value. It is dead only once
 * its key is deleted, which fails if a heartbeat arrives first, or once {@link SessionEnds} has proved its end. This
 * class is thread-safe.
 *
 * <p>Two rules keep a jump of the server's clock as harmless as on a server that decides expiry itself. The observer
 * uses a time from no earlier than its read of the session, and a heartbeat whose response shows a jump is repeated at
 * once.
 *
 * <p>A waiter reads a live session again after half a lease, or when it can have expired. Otherwise those reads would
 * be most of its requests. A session that was closed without releasing its claims can therefore block others for that
 * long.
 */
final class SessionWatch {
    private static final int MAX_WATCHED = 10_000;

    /** A proof fails after a stale read, but also while the tombstone of another client exists. */
    private static final int MAX_PROOFS = 4;

    /** A session with a lease this short asks for a quick takeover, and is read at every check. */
    private static final long SHORT_LEASE = 5_000_000_000L;

    /** The time after which a live session with claims has been renewed, with some allowance for the request. */
    private static final long FIRST_HEARTBEAT = StalledHeartbeatDetector.MAX_HEARTBEAT_INTERVAL + 400_000_000L;

    /**
     * What this client knows about a session. Times are on the client's clock, in nanoseconds.
     *
     * @param knownSince when the session was first seen
     * @param unchangedSince when this version was first seen
     * @param checkedAt when this version was last seen
     */
    private record Watched(String version, ValueHeader value, long knownSince, long unchangedSince, long checkedAt) {
        long timeToLive() {
            return TimeUnit.MILLISECONDS.toNanos(value.first());
        }
    }

    private final StoreClient client;
    private final StoreTime time;
    private final SessionEnds ends;
    private final Object mutex = new Object();

    @GuardedBy("mutex")
    private final Map<String, Watched> watched = new LinkedHashMap<>();

    /** The keys of the dead sessions, and whether this client saw each expire. The others may have been closed. */
    @GuardedBy("mutex")
    private final Map<String, Boolean> dead = new LinkedHashMap<>();

    SessionWatch(StoreClient client, StoreTime time) {
        this.client = client;
        this.time = time;
        ends = new SessionEnds(client);
    }

    /**
     * Ends those of the sessions that have expired, and returns the keys of the dead ones. If the time runs out, the
     * next call need not read the dead ones again.
     */
    Set<String> bury(Collection<String> keys, Deadline deadline) {
        NavigableSet<String> unknown = new TreeSet<>(keys);
        unknown.removeIf(key -> isDead(key) || wasAliveRecently(key));
        long batchSentAt = client.time().nanos();
        BatchReader.read(client, unknown).forEach((key, found) -> {
            Item item = found.orElse(null);
            if (item != null && !SessionEnds.isTombstone(item)) {
                unknown.remove(key);
                bury(item, batchSentAt, deadline);
            } else if (!client.store().guaranteesFreshReads() && ends.prove(key, item, deadline)) {
                unknown.remove(key);
                markDead(key, false);
            }
        });
        // A guarantee of fresh reads covers only a get.
        for (String key : unknown) {
            long sentAt = client.time().nanos();
            readOrMarkDead(key, false, deadline).ifPresent(item -> bury(item, sentAt, deadline));
        }
        return keys.stream().filter(this::isDead).collect(Collectors.toSet());
    }

    private void bury(Item item, long sentAt, Deadline deadline) {
        // A refused delete means either a heartbeat, or that another client was faster.
        if (hasExpired(item, sentAt, deadline) && !delete(item, deadline)) {
            readOrMarkDead(item.key(), true, deadline);
        }
    }

    /** Returns nothing if the session is dead, or if its key exists but the reads do not show it. */
    private Optional<Item> readOrMarkDead(String key, boolean hasExpired, Deadline deadline) {
        Item item = null;
        for (int proofs = 0; item == null && proofs < MAX_PROOFS; proofs++) {
            item = client.get(key, deadline).orElse(null);
            if (ends.prove(key, item, deadline)) {
                markDead(key, hasExpired);
                return Optional.empty();
            }
        }
        return Optional.ofNullable(item);
    }

    /**
     * A session that cannot have expired can only have been closed, and then it has almost always withdrawn its claims.
     * So the pause between two reads is as long as the session has been known, up to half of its time to live.
     */
    private boolean wasAliveRecently(String key) {
        Watched known = lookUp(key);
        if (known == null || isOverdue(known)) {
            return false;
        }
        long pause = Math.min(known.checkedAt - known.knownSince, known.timeToLive() / 2);
        pause = Math.min(pause, known.timeToLive() - SHORT_LEASE);
        long untilFirstHeartbeat = known.knownSince + FIRST_HEARTBEAT - known.checkedAt;
        if (untilFirstHeartbeat > 0 && liveness(key) == Liveness.UNKNOWN) {
            pause = Math.min(pause, untilFirstHeartbeat);
        }
        return client.time().nanos() - known.checkedAt < pause;
    }

    /**
     * Deletes a session that was read by a request sent at {@code sentAt} if it has expired. Returns whether it did.
     */
    boolean deleteIfExpired(Item item, long sentAt, Deadline deadline) {
        return hasExpired(item, sentAt, deadline) && delete(item, deadline);
    }

    private boolean delete(Item item, Deadline deadline) {
        boolean deleted = client.delete(item.key(), item.version(), deadline);
        if (deleted) {
            markDead(item.key(), !SessionEnds.isTombstone(item));
        }
        return deleted;
    }

    /**
     * The time must come from a request that is no older than the read: after the server's clock was set back, an older
     * reading would make a live session look expired.
     */
    boolean hasExpired(Item item, long sentAt, Deadline deadline) {
        Watched known = observe(item);
        if (isUnchangedForALease(known)) {
            return true;
        }
        time.refresh(deadline);
        return hasExpiredByServerClock(known) && time.refreshSince(sentAt, deadline) && hasExpiredByServerClock(known);
    }

    private boolean isOverdue(@Nullable Watched known) {
        return known != null && (isUnchangedForALease(known) || hasExpiredByServerClock(known));
    }

    private boolean isUnchangedForALease(Watched known) {
        return client.time().nanos() - known.unchangedSince >= known.timeToLive();
    }

    /** A time in a value may precede a jump of the clock, so it does not count for a time to live after one. */
    private boolean hasExpiredByServerClock(Watched known) {
        long expiresAt = known.value.second();
        return expiresAt != 0 && time.earliestByLastReading() > expiresAt && !time.jumpedWithin(known.timeToLive());
    }

    private Watched observe(Item item) {
        ValueHeader value = ValueHeader.decode(item);
        synchronized (mutex) {
            long now = client.time().nanos();
            Watched old = watched.remove(item.key());
            long unchangedSince = old != null && old.version.equals(item.version()) ? old.unchangedSince : now;
            Watched next = new Watched(item.version(), value, old == null ? now : old.knownSince, unchangedSince, now);
            watched.put(item.key(), next);
            if (watched.size() > MAX_WATCHED) {
                watched.remove(watched.keySet().iterator().next());
            }
            return next;
        }
    }

    private @Nullable Watched lookUp(String key) {
        synchronized (mutex) {
            return watched.get(key);
        }
    }

    private boolean isDead(String key) {
        synchronized (mutex) {
            return dead.containsKey(key);
        }
    }

    private void markDead(String key, boolean hasExpired) {
        synchronized (mutex) {
            watched.remove(key);
            dead.merge(key, hasExpired, Boolean::logicalOr);
            if (dead.size() > MAX_WATCHED) {
                dead.remove(dead.keySet().iterator().next());
            }
        }
    }

    /** Returns what the checks so far have shown about a session. No I/O. */
    Liveness liveness(String key) {
        synchronized (mutex) {
            Watched known = watched.get(key);
            if (known == null) {
                return dead.getOrDefault(key, false) ? Liveness.DEAD : Liveness.UNKNOWN;
            }
            boolean hasEndTime = time.exists() && known.value.second() != 0;
            boolean wasRenewed = known.unchangedSince != known.knownSince;
            return (hasEndTime || wasRenewed) && !isUnchangedForALease(known) ? Liveness.ALIVE : Liveness.UNKNOWN;
        }
    }

    /** Makes the next check of a session read it. */
    void forget(String key) {
        synchronized (mutex) {
            watched.remove(key);
        }
    }
}

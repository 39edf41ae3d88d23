package io.locker.versioned;

import io.locker.api.LockException;
import io.locker.api.LockName;
import io.locker.spi.StoreSessions.WakeListener;
import io.locker.spi.SwapResult;
import io.locker.spi.UncontendedRelease;
import io.locker.spi.UnflushedReleases;
import io.locker.spi.VersionedStore;
import io.locker.spi.VersionedStore.Item;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;

/**
 * Sends releases without a flush where the store allows it, and repairs those that a failover has undone. A read shows
 * only what is durable, so a release is final once a read has not found its claim. This class is thread-safe.
 *
 * <p>To find undone releases, the client reads the locks that it has released after each heartbeat, and when a session
 * closes. The check that a client makes after a gap in the change stream would not be enough, because it covers only
 * the latest releases.
 */
final class ReleaseWatch {
    /** A quarter of what {@link UnflushedReleases} remembers, so that releases continue during the check. */
    private static final int RELEASES_PER_EARLY_CHECK = 500;

    private final StoreClient client;
    private final LockRecords records;
    private final BackgroundTask task;
    private final UnflushedReleases unflushed = new UnflushedReleases();
    private final AtomicLong sent = new AtomicLong();
    private final Map<String, WakeListener> openSessions = new ConcurrentHashMap<>();

    ReleaseWatch(StoreClient client, LockRecords records) {
        this.client = client;
        this.records = records;
        task = new BackgroundTask(client.time(), () -> check(client.newRenewingDeadline()));
    }

    void sessionOpened(String session, WakeListener listener) {
        openSessions.put(session, listener);
    }

    void sessionEnded(String session) {
        openSessions.remove(session);
    }

    SwapResult release(UncontendedRelease release) {
        return records.compareAndSet(release.swap(), !checkLater(release));
    }

    /** Returns whether a heartbeat or the end of the session will check the release, so that it needs no flush. */
    boolean checkLater(UncontendedRelease release) {
        boolean mayBeUndone = client.acceptsUnflushedWrites() && openSessions.containsKey(release.session());
        if (mayBeUndone && sent.incrementAndGet() % RELEASES_PER_EARLY_CHECK == 0) {
            checkSoon();
        }
        return mayBeUndone && unflushed.add(release);
    }

    /** Starts a check without delaying the caller, unless calls must not {@linkplain Timing#waits wait} for threads. */
    void checkSoon() {
        if (!client.timing().waits()) {
            check(client.newRenewingDeadline());
        } else if (!unflushed.pending().isEmpty()) {
            task.schedule(0);
        }
    }

    /** Reads the locks of all releases that are not final yet, and repairs them. Never fails. */
    void check(Deadline deadline) {
        List<UncontendedRelease> pending = unflushed.pending();
        try {
            for (int from = 0; from < pending.size(); from += VersionedStore.MAX_BATCH) {
                checkBatch(pending.subList(from, Math.min(pending.size(), from + VersionedStore.MAX_BATCH)), deadline);
            }
        } catch (LockException e) {
            // The rest stays pending. The heartbeats report an outage, and start the next check.
        }
    }

    private void checkBatch(List<UncontendedRelease> batch, Deadline deadline) {
        Set<String> keys = batch.stream().map(ReleaseWatch::keyOf).collect(Collectors.toSet());
        Map<String, Optional<Item>> found =
                keys.size() < client.store().minBatch() ? Map.of() : client.getAll(keys, deadline);
        Set<LockName> undone = new HashSet<>();
        for (UncontendedRelease release : batch) {
            String key = keyOf(release);
            Optional<Item> item = found.containsKey(key) ? found.get(key) : client.get(key, deadline);
            if (item.isEmpty() || !item.get().value().contains(release.marker())) {
                continue;
            }
            WakeListener listener = openSessions.get(release.session());
            if (listener != null) {
                // The client withdraws each claim of its own that it no longer tracks, and hands the lock over.
                listener.wake(release.name());
                undone.add(release.name());
            } else {
                // If the document has changed, its other users remove the claim, because the session has ended.
                deadline.requireTime(0);
                records.compareAndSet(release.swap(), true);
            }
        }
        unflushed.confirm(batch, undone);
    }

    private static String keyOf(UncontendedRelease release) {
        return Keys.ofLock(release.name().value());
    }

    /** Cancels the checks that have not begun. */
    void close() {
        task.close();
    }
}

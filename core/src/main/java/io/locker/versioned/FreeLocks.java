package io.locker.versioned;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.locker.api.LockException;
import io.locker.internal.concurrent.DaemonThreads;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Deletes the keys of free locks after a delay, so that a name in frequent use keeps its key, and many deletions share
 * one write of the floor. A key that this client has not deleted by its end is left to a {@link Sweeper}. Thread-safe.
 */
final class FreeLocks {
    /** What a write replaces that creates its key. */
    static final String NO_VERSION = "";

    private static final long DELAY = 10_000_000_000L;
    private static final long INTERVAL = 5_000_000_000L;

    /** Bounds the memory, and the work of closing. Beyond it, callers delete keys themselves. */
    private static final int MAX_PENDING = 1_000;

    private record Pending(String key, String version, long revision, long since) {}

    private final StoreClient client;
    private final RevisionFloor floor;
    private final VersionCache cache;
    private final BackgroundTask task;
    private final Object mutex = new Object();

    /** Oldest first. A key stays here during its deletion, so that a closing client does not miss it. */
    @GuardedBy("mutex")
    private final Map<String, Pending> pending = new LinkedHashMap<>();

    FreeLocks(StoreClient client, RevisionFloor floor, VersionCache cache) {
        this.client = client;
        this.floor = floor;
        this.cache = cache;
        task = new BackgroundTask(client.time(), this::deleteDue);
    }

    /**
     * Records the state of a key. Responses can arrive out of order, so a pending deletion is dropped only if this
     * state is known to be later.
     *
     * @param replaced the version that this client's write has replaced; null if the client has only seen the state
     */
    void observe(String key, KnownLock known, @Nullable String replaced) {
        String version = known.version();
        long revision = known.value().revision();
        // A key that was deleted and created again has the revision 0 until it gets a document.
        boolean wroteNewKey = revision == 0 && replaced != null;
        synchronized (mutex) {
            Pending old = pending.get(key);
            if (version == null
                    || (old != null && (old.version.equals(version) || (old.revision > revision && !wroteNewKey)))) {
                return;
            }
            if (known.value().isFree()) {
                pending.remove(key);
                pending.put(
                        key, new Pending(key, version, revision, client.time().nanos()));
                task.schedule(DELAY);
            } else if (old != null && (old.version.equals(replaced) || old.revision < revision)) {
                pending.remove(key);
            }
        }
    }

    /** Deletes the oldest keys if too many are pending. Never fails, because the caller's own request has succeeded. */
    void deleteExcess(Deadline deadline) {
        List<Pending> excess = takeExcess();
        if (!excess.isEmpty() && !tryDelete(excess, deadline)) {
            excess.forEach(this::requeue);
        }
    }

    private void deleteDue() {
        long dueSince = client.time().nanos() - DELAY;
        for (List<Pending> oldest = oldest(); !oldest.isEmpty(); oldest = oldest()) {
            List<Pending> due = oldest.stream()
                    .takeWhile(free -> free.since - dueSince <= 0)
                    .toList();
            if (due.isEmpty()) {
                task.schedule(INTERVAL);
                return;
            }
            boolean failed = !tryDelete(due, client.newRenewingDeadline());
            List<Pending> forgotten = due.stream().filter(this::forget).toList();
            if (failed && !forgotten.isEmpty()) {
                // The rest waits for the next free lock or for the close, to spare a server that is in trouble.
                forgotten.forEach(this::requeue);
                return;
            }
        }
    }

    /** Puts a key last, so that one that cannot be deleted does not block the others. */
    private void requeue(Pending free) {
        synchronized (mutex) {
            if (pending.size() < 2 * MAX_PENDING) {
                pending.putIfAbsent(free.key, free);
            }
        }
    }

    /** Deletes all pending keys in parallel, for as long as the store answers each request within its timeout. */
    void close() {
        task.close();
        Queue<Pending> remaining = pendingKeys();
        if (remaining.isEmpty() || client.isFailing() || !tryRaiseFloor(remaining)) {
            return;
        }
        Runnable deleteRemaining = () -> {
            for (List<Pending> next = take(remaining); !next.isEmpty(); next = take(remaining)) {
                if (!tryDelete(next, client.newRenewingDeadline())) {
                    remaining.addAll(next); // for a thread that has not failed yet
                    return;
                }
            }
        };
        int threads = Math.min(client.parallelism(), 1 + (remaining.size() - 1) / client.maxDeletes());
        List<CompletableFuture<Void>> others = IntStream.range(1, threads)
                .mapToObj(i -> CompletableFuture.runAsync(
                        deleteRemaining, work -> DaemonThreads.start("locker-cleanup", work)))
                .toList();
        deleteRemaining.run();
        others.forEach(CompletableFuture::join);
    }

    /** Takes the keys for one request. */
    private List<Pending> take(Queue<Pending> keys) {
        int max = client.maxDeletes();
        List<Pending> taken = new ArrayList<>();
        for (Pending next = keys.poll(); next != null; next = taken.size() < max ? keys.poll() : null) {
            taken.add(next);
        }
        return taken;
    }

    /** One write covers all keys, where parallel deletions would conflict over the floor. */
    private boolean tryRaiseFloor(Queue<Pending> keys) {
        try {
            floor.raiseTo(highestRevision(keys), client.newRenewingDeadline());
            return true;
        } catch (LockException e) {
            return false;
        }
    }

    private static long highestRevision(Collection<Pending> keys) {
        return keys.stream().mapToLong(Pending::revision).max().orElse(0);
    }

    private Queue<Pending> pendingKeys() {
        synchronized (mutex) {
            return new ConcurrentLinkedQueue<>(pending.values());
        }
    }

    /** Deletes a version of a free lock's key, and returns false if the key has changed. */
    boolean delete(String key, String version, long revision, Deadline deadline) {
        raiseFloor(revision, deadline);
        boolean deleted = client.delete(key, version, deadline);
        uncache(key, version);
        return deleted;
    }

    private boolean tryDelete(List<Pending> keys, Deadline deadline) {
        Map<String, String> versions = new LinkedHashMap<>();
        keys.forEach(free -> versions.put(free.key, free.version));
        try {
            raiseFloor(highestRevision(keys), deadline);
            client.deleteAll(versions, deadline);
            versions.forEach(this::uncache);
            return true;
        } catch (LockException e) {
            return false;
        }
    }

    private void raiseFloor(long revision, Deadline deadline) {
        floor.observe(revision);
        floor.raiseTo(revision, deadline);
    }

    private void uncache(String key, String version) {
        if (version.equals(cache.get(key).version())) {
            cache.put(key, KnownLock.ABSENT);
        }
    }

    /** Returns the oldest entries, as many as one request can delete. */
    private List<Pending> oldest() {
        synchronized (mutex) {
            return pending.values().stream().limit(client.maxDeletes()).toList();
        }
    }

    /** Removes and returns the oldest entries if too many are pending. */
    private List<Pending> takeExcess() {
        synchronized (mutex) {
            if (pending.size() <= MAX_PENDING) {
                return List.of();
            }
            List<Pending> excess = oldest();
            excess.forEach(this::forget);
            return excess;
        }
    }

    private boolean forget(Pending free) {
        synchronized (mutex) {
            return pending.remove(free.key, free);
        }
    }
}

package io.locker.sharding;

import io.locker.api.Hold;
import io.locker.api.OwnedShard;
import io.locker.api.ShardListener;
import io.locker.internal.DaemonThreads;
import io.locker.spi.TimeSource;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/** The shards that one member holds. Calls the listener in order, and releases a shard after its work has stopped. */
final class HeldShards {
    private final ShardListener listener;
    private final TimeSource time;
    private final ShardWarnings warnings;
    private final @Nullable ClassLoader classLoader = Thread.currentThread().getContextClassLoader();
    private final Executor calls = new ThreadPoolExecutor(
            0, 1, 1, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), DaemonThreads.factory("locker-shards-listener"));
    private final Map<String, Ownership> held = new ConcurrentHashMap<>();
    private final Map<Hold, CompletableFuture<?>> releases = new ConcurrentHashMap<>();
    private volatile @Nullable Call running;

    private record Call(Thread thread, long startedAt) {}

    private interface Callback {
        void call(OwnedShard shard) throws Exception;
    }

    private static final class Ownership {
        final OwnedShard shard;
        final AtomicBoolean revoked = new AtomicBoolean();
        volatile boolean announced;
        volatile boolean working;

        Ownership(OwnedShard shard) {
            this.shard = shard;
        }

        boolean isOwned() {
            return working && shard.hold().isValid();
        }
    }

    HeldShards(ShardListener listener, TimeSource time, ShardWarnings warnings) {
        this.listener = listener;
        this.time = time;
        this.warnings = warnings;
    }

    void add(OwnedShard shard) {
        Ownership ownership = new Ownership(shard);
        held.put(shard.name(), ownership);
        calls.execute(() -> announce(ownership));
        var unused = shard.hold().lost().thenRun(() -> revoke(ownership));
    }

    private void announce(Ownership ownership) {
        if (!ownership.revoked.get() && ownership.shard.hold().isValid()) {
            ownership.announced = true;
            ownership.working = call(listener::gained, ownership.shard);
        }
        if (!ownership.working) {
            revoke(ownership);
        }
    }

    /** Starts to give up invalid shards and those beyond the quota, and returns how many remain. */
    int trimTo(int quota) {
        int kept = 0;
        for (Ownership ownership : held.values()) {
            if (kept < quota
                    && !ownership.revoked.get()
                    && ownership.shard.hold().isValid()) {
                kept++;
            } else {
                revoke(ownership);
            }
        }
        return kept;
    }

    private void revoke(Ownership ownership) {
        if (ownership.revoked.compareAndSet(false, true)) {
            calls.execute(() -> {
                ownership.working = false;
                if (ownership.announced) {
                    call(listener::lost, ownership.shard);
                }
                release(ownership.shard.hold());
                held.remove(ownership.shard.name());
            });
        }
    }

    /** Releases all shards without waiting for the listener. */
    void abandon() {
        trimTo(0);
        held.values().stream()
                .map(ownership -> ownership.shard.hold())
                .filter(Hold::isValid)
                .forEach(this::release);
    }

    /** Releases in the background, so that a silent backend does not delay the listener. */
    void release(Hold hold) {
        CompletableFuture<?> release = hold.releaseAsync();
        releases.put(hold, release);
        var unused = release.whenComplete((result, failure) -> releases.remove(hold));
    }

    private boolean call(Callback callback, OwnedShard shard) {
        Thread.currentThread().setContextClassLoader(classLoader);
        running = new Call(Thread.currentThread(), time.nanos());
        try {
            callback.call(shard);
            return true;
        } catch (Throwable failure) {
            warnings.warn("A shard listener failed, so the member is releasing the shard.", shard.name(), failure);
            return false;
        } finally {
            running = null;
        }
    }

    /** Waits for the listener calls that are queued now, and returns whether they finished in time. */
    boolean awaitListener(long nanos) {
        return time.await(time.nanos() + nanos, CompletableFuture.runAsync(() -> {}, calls));
    }

    void awaitReleases(Duration timeout) {
        boolean unused = time.await(
                time.nanos() + timeout.toNanos(),
                CompletableFuture.allOf(releases.values().toArray(CompletableFuture<?>[]::new)));
    }

    boolean isListenerBlockedFor(long nanos) {
        Call call = running;
        return call != null && time.nanos() - call.startedAt() > nanos;
    }

    boolean isListenerThread() {
        Call call = running;
        return call != null && call.thread().equals(Thread.currentThread());
    }

    boolean isEmpty() {
        return held.isEmpty();
    }

    /** Returns whether a shard is held, even if it is being given up. */
    boolean contains(String shard) {
        return held.containsKey(shard);
    }

    List<OwnedShard> owned() {
        return held.values().stream()
                .filter(Ownership::isOwned)
                .map(ownership -> ownership.shard)
                .toList();
    }

    Optional<OwnedShard> owned(String shard) {
        return Optional.ofNullable(held.get(shard)).filter(Ownership::isOwned).map(ownership -> ownership.shard);
    }
}

package io.locker.sharding;

import io.locker.api.Hold;
import io.locker.api.OwnedShard;
import io.locker.api.ShardListener;
import io.locker.internal.concurrent.DaemonThreads;
import io.locker.sharding.StartBackoff.Starts;
import io.locker.spi.TimeSource;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The shards that one member holds. Calls the listener on one thread, and releases a shard after its work has stopped.
 * A slow start delays no hand-over beyond its own end: stops go before starts, and a shard whose start has not begun is
 * released without the listener.
 */
final class HeldShards {
    private final ShardListener listener;
    private final TimeSource time;
    private final ShardWarnings warnings;
    private final @Nullable ClassLoader classLoader = Thread.currentThread().getContextClassLoader();
    private final Executor calls = new ThreadPoolExecutor(
            0, 1, 1, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), DaemonThreads.factory("locker-shards-listener"));
    private final Map<String, Ownership> held = new ConcurrentHashMap<>();
    private final Map<Hold, CompletableFuture<?>> releases = new ConcurrentHashMap<>();
    private final Queue<Ownership> toStart = new ConcurrentLinkedQueue<>();
    private final Queue<Ownership> toStop = new ConcurrentLinkedQueue<>();
    private volatile @Nullable Call running;
    private volatile Starts starts = Starts.NONE;

    private enum State {
        QUEUED,
        ANNOUNCED,
        REVOKED
    }

    private record Call(Thread thread, long startedAt) {}

    private interface Callback {
        void call(OwnedShard shard) throws Exception;
    }

    private static final class Ownership {
        final OwnedShard shard;
        final AtomicReference<State> state = new AtomicReference<>(State.QUEUED);
        final CompletableFuture<Boolean> dropped = new CompletableFuture<>();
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
        toStart.add(ownership);
        calls.execute(this::callNext);
        var _ = shard.hold().lost().thenRun(() -> revoke(ownership));
    }

    /** Runs once for each element of the two queues. */
    private void callNext() {
        Ownership stopping = toStop.poll();
        if (stopping == null) {
            start(toStart.remove());
        } else {
            stopping.working = false;
            call(listener::lost, stopping.shard);
            drop(stopping);
        }
    }

    private void start(Ownership ownership) {
        if (ownership.shard.hold().isValid() && ownership.state.compareAndSet(State.QUEUED, State.ANNOUNCED)) {
            boolean started = call(listener::gained, ownership.shard);
            starts = starts.then(started);
            ownership.working = started;
        }
        if (!ownership.working) {
            revoke(ownership);
        }
    }

    Starts starts() {
        return starts;
    }

    /** Starts to give up invalid shards and those beyond the quota, unstarted ones first. Returns how many remain. */
    int trimTo(int quota) {
        List<Ownership> announced = new ArrayList<>();
        List<Ownership> queued = new ArrayList<>();
        for (Ownership ownership : held.values()) {
            State state = ownership.state.get();
            if (state == State.REVOKED || !ownership.shard.hold().isValid()) {
                revoke(ownership);
            } else {
                (state == State.ANNOUNCED ? announced : queued).add(ownership);
            }
        }
        Stream.concat(announced.stream(), queued.stream()).skip(quota).forEach(this::revoke);
        return Math.min(quota, announced.size() + queued.size());
    }

    /** Releases the shards whose start has not begun. */
    void dropUnstarted() {
        held.values().stream()
                .filter(ownership -> ownership.state.compareAndSet(State.QUEUED, State.REVOKED))
                .forEach(this::drop);
    }

    private void revoke(Ownership ownership) {
        State before = ownership.state.getAndSet(State.REVOKED);
        if (before == State.QUEUED) {
            drop(ownership);
        } else if (before == State.ANNOUNCED) {
            toStop.add(ownership);
            calls.execute(this::callNext);
        }
    }

    private void drop(Ownership ownership) {
        release(ownership.shard.hold());
        held.remove(ownership.shard.name());
        ownership.dropped.complete(true);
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
        var _ = release.whenComplete((result, failure) -> releases.remove(hold));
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

    /** Waits for as many listener calls as are queued now, and returns whether they finished in time. */
    boolean awaitListener(long nanos) {
        return time.await(time.nanos() + nanos, CompletableFuture.runAsync(() -> {}, calls));
    }

    /** Waits until the shards that are held now have been given up, and returns whether that happened in time. */
    boolean awaitDrops(long nanos) {
        CompletableFuture<?>[] drops =
                held.values().stream().map(ownership -> ownership.dropped).toArray(CompletableFuture<?>[]::new);
        return time.await(time.nanos() + nanos, CompletableFuture.allOf(drops));
    }

    void awaitReleases(Duration timeout) {
        time.await(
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

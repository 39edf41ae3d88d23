package io.locker.sharding;

import io.locker.api.Hold;
import io.locker.api.OwnedShard;
import io.locker.spi.TimeSource;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** The shards that one member holds. It releases each when the work on it has ended, and never before. */
final class HeldShards {
    private final TimeSource time;
    private final Map<String, ShardWork> held = new ConcurrentHashMap<>();
    private final Map<String, CompletableFuture<?>> drops = new ConcurrentHashMap<>();
    private final Map<Hold, CompletableFuture<?>> releases = new ConcurrentHashMap<>();

    HeldShards(TimeSource time) {
        this.time = time;
    }

    void add(ShardWork work) {
        String name = work.shard().name();
        held.put(name, work);
        drops.put(name, work.ended().thenRun(() -> {
            release(work.shard().hold());
            drops.remove(name);
            held.remove(name);
        }));
        work.schedule();
    }

    /** Starts to give up invalid shards and those beyond the quota, unstarted ones first. Returns how many remain. */
    int trimTo(int quota) {
        List<ShardWork> started = new ArrayList<>();
        List<ShardWork> queued = new ArrayList<>();
        for (ShardWork work : held.values()) {
            ShardWork.State state = work.state();
            if (state == ShardWork.State.REVOKED || !work.shard().hold().isValid()) {
                work.revoke();
            } else {
                (state == ShardWork.State.STARTED ? started : queued).add(work);
            }
        }
        Stream.concat(started.stream(), queued.stream()).skip(quota).forEach(ShardWork::revoke);
        return Math.min(quota, started.size() + queued.size());
    }

    /** Releases the shards whose start has not begun. */
    void dropUnstarted() {
        held.values().forEach(ShardWork::revokeUnlessStarted);
    }

    /** Stops the work on all shards, none of which waits for another. */
    void revokeAtOnce() {
        held.values().forEach(ShardWork::revokeAtOnce);
    }

    /** Releases in the background, so that a silent backend does not delay the listener. */
    void release(Hold hold) {
        CompletableFuture<?> release = hold.releaseAsync();
        releases.put(hold, release);
        var _ = release.whenComplete((result, failure) -> releases.remove(hold));
    }

    /** Waits until the shards that are held now have been given up, and returns whether that happened in time. */
    boolean awaitDrops(long nanos) {
        return time.await(
                time.nanos() + nanos, CompletableFuture.allOf(drops.values().toArray(CompletableFuture<?>[]::new)));
    }

    void awaitReleases(Duration timeout) {
        time.await(
                time.nanos() + timeout.toNanos(),
                CompletableFuture.allOf(releases.values().toArray(CompletableFuture<?>[]::new)));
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
                .filter(ShardWork::isOwned)
                .map(ShardWork::shard)
                .toList();
    }

    Optional<OwnedShard> owned(String shard) {
        return Optional.ofNullable(held.get(shard)).filter(ShardWork::isOwned).map(ShardWork::shard);
    }
}

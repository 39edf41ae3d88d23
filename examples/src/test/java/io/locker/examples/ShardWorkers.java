package io.locker.examples;

import io.locker.api.OwnedShard;
import io.locker.api.ShardListener;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;

/** A listener with one thread for each shard, each of which watches its own hold. */
final class ShardWorkers implements ShardListener {
    private static final Duration LONGEST_BATCH = Duration.ofSeconds(2);
    private final Map<String, Thread> threads = new ConcurrentHashMap<>();
    private final Consumer<OwnedShard> batch;
    private volatile boolean stopping;

    ShardWorkers(Consumer<OwnedShard> batch) {
        this.batch = batch;
    }

    @Override
    public void gained(OwnedShard shard) {
        Thread thread = new Thread(() -> work(shard));
        threads.put(shard.name(), thread);
        thread.start();
    }

    private void work(OwnedShard shard) {
        while (!stopping && threads.containsKey(shard.name()) && shard.hold().isValid()) {
            if (shard.hold().remaining().compareTo(LONGEST_BATCH) > 0) {
                batch.accept(shard); // ends before the lease does
            } else {
                LockSupport.parkNanos(100_000_000); // until the lease is renewed, or ends
            }
        }
    }

    @Override
    public void lost(OwnedShard shard) throws InterruptedException {
        Objects.requireNonNull(threads.remove(shard.name())).join(); // a hand-over waits until this returns
    }

    void stopAll() {
        stopping = true;
    }
}

package io.locker.versioned;

import io.locker.api.OutcomeUnknownException;
import io.locker.internal.concurrent.DaemonThreads;
import io.locker.internal.concurrent.Futures;
import io.locker.internal.store.BulkWriteStore;
import io.locker.internal.store.BulkWriteStore.Result;
import io.locker.internal.store.BulkWriteStore.Write;
import io.locker.spi.TimeSource;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Sends batches, and tells one that a key blocks from one whose store has paused. This class is thread-safe.
 *
 * <p>A late batch counts as blocked only if the store responds to a later request. During a pause its callers wait,
 * because their separate requests would not all fit into the time that remains after it. A blocked batch is aborted, so
 * that a blocked key occupies only the connection of its own caller.
 */
final class BatchWatch {
    /** A blocked batch is given up after three steps, which on a quick store are a fifth of its time. */
    private static final int STEPS_PER_TIMEOUT = 15;

    private final BulkWriteStore store;
    private final TimeSource time;
    private final AtomicBoolean probing = new AtomicBoolean();

    /** Idle threads end soon, so there is nothing to close. */
    private final Executor threads = DaemonThreads.cachedPool(1, DaemonThreads.factory("locker-store"));

    /** The number of batches that could not be aborted, and still occupy a connection. */
    private final AtomicInteger blocked = new AtomicInteger();

    /** When the youngest request that has a response was sent. */
    private final AtomicLong answeredUpTo;

    /** The time of the latest write that had a response. */
    private volatile long latest;

    BatchWatch(BulkWriteStore store, TimeSource time) {
        this.store = store;
        this.time = time;
        answeredUpTo = new AtomicLong(time.nanos());
    }

    /** Acts as {@link BulkWriteStore#writeAll}, but reports an unknown outcome as soon as the batch is blocked. */
    List<Result> writeAll(List<Write> writes, Duration timeout) {
        long sentAt = time.nanos();
        // Blocked batches that only their timeout ends must not take all connections.
        Duration limit =
                blocked.get() == 0 ? timeout : Duration.ofNanos(Math.min(timeout.toNanos(), 3 * step(timeout)));
        CompletableFuture<List<Result>> response =
                CompletableFuture.supplyAsync(() -> store.writeAll(writes, limit), threads);
        if (isBlocked(response, timeout)) {
            // The abort needs a connection before the callers' own requests, which may block too, take the last one.
            endsWithinStep(abort(writes, response, timeout), timeout);
            throw new OutcomeUnknownException("The store responds to other requests, but not to a batch.", null);
        }
        List<Result> results = Futures.join(response);
        writesAnswered(writes, sentAt);
        return results;
    }

    private CompletableFuture<?> abort(List<Write> writes, CompletableFuture<?> response, Duration timeout) {
        return CompletableFuture.supplyAsync(() -> store.abort(writes, timeout), threads)
                .exceptionally(refused -> false)
                .thenAccept(aborted -> {
                    if (!aborted) {
                        blocked.incrementAndGet();
                        CompletableFuture<?> _ = response.whenComplete((results, failure) -> blocked.decrementAndGet());
                    }
                });
    }

    /** The last step lets the response arrive if a pause has just ended. */
    private boolean isBlocked(CompletableFuture<?> response, Duration timeout) {
        if (endsWithinStep(response, timeout)) {
            return false;
        }
        long lateSince = time.nanos();
        while (answeredUpTo.get() - lateSince < 0) {
            probe(timeout);
            if (endsWithinStep(response, timeout)) {
                return false;
            }
        }
        return !endsWithinStep(response, timeout);
    }

    private boolean endsWithinStep(CompletableFuture<?> response, Duration timeout) {
        return time.await(time.nanos() + step(timeout), response);
    }

    private long step(Duration timeout) {
        return timeout.toNanos() / STEPS_PER_TIMEOUT + latest / 3 * 2 + 1;
    }

    /** Starts a read, unless one is in progress, because the client may have no other request to send. */
    private void probe(Duration timeout) {
        if (probing.compareAndSet(false, true)) {
            long sentAt = time.nanos();
            CompletableFuture<?> _ = CompletableFuture.runAsync(() -> store.get(Keys.FLOOR, timeout), threads)
                    .thenRun(() -> answered(sentAt))
                    .whenComplete((none, failure) -> probing.set(false));
        }
    }

    /** Notes the response to writes of the given time. A store answers unflushed ones while its replication pauses. */
    void writesAnswered(List<Write> writes, long sentAt) {
        if (writes.stream().anyMatch(Write::flush)) {
            latest = time.nanos() - sentAt;
            answered(sentAt);
        }
    }

    private void answered(long sentAt) {
        answeredUpTo.updateAndGet(old -> old - sentAt > 0 ? old : sentAt);
    }
}

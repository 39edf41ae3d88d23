package io.locker.sharding;

import io.locker.api.OwnedShard;
import io.locker.api.ShardListener;
import io.locker.internal.concurrent.DaemonThreads;
import io.locker.internal.work.LossWatch;
import io.locker.sharding.StartBackoff.Starts;
import io.locker.spi.TimeSource;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Calls a member's listener. The calls take turns on one thread, where stops go before starts, so a slow start delays
 * no hand-over beyond its own end. Only a stop that cannot wait for its turn gets a thread of its own.
 */
final class ListenerCalls implements ShardWorkers {
    private static final String THREADS = "locker-shards-listener";

    private final ShardListener listener;
    private final TimeSource time;
    private final ShardWarnings warnings;
    private final @Nullable ClassLoader classLoader = Thread.currentThread().getContextClassLoader();
    private final Executor inTurn = new ThreadPoolExecutor(
            0, 1, 1, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), DaemonThreads.factory(THREADS));
    private final Executor atOnce = DaemonThreads.cachedPool(1, DaemonThreads.factory(THREADS));
    private final Queue<Calls> toStart = new ConcurrentLinkedQueue<>();
    private final Queue<Calls> toStop = new ConcurrentLinkedQueue<>();
    private final Set<Calls> urgentStops = ConcurrentHashMap.newKeySet();

    /** When each running call began. */
    private final Map<Thread, Long> running = new ConcurrentHashMap<>();

    private volatile Starts starts = Starts.NONE;

    private interface Callback {
        void call(OwnedShard shard) throws Exception;
    }

    ListenerCalls(ShardListener listener, TimeSource time, ShardWarnings warnings) {
        this.listener = listener;
        this.time = time;
        this.warnings = warnings;
    }

    /** The two calls for one shard. */
    private final class Calls extends ShardWork {
        private final CompletableFuture<Boolean> gained = new CompletableFuture<>();
        private final AtomicBoolean urgent = new AtomicBoolean();
        private final AtomicBoolean lost = new AtomicBoolean();
        private final CompletableFuture<LossWatch> watched = new CompletableFuture<>();

        Calls(OwnedShard shard) {
            super(shard);
        }

        @Override
        void schedule() {
            LossWatch watch = LossWatch.start(List.of(shard().hold()), _ -> revokeAtOnce());
            watched.complete(watch);
            var _ = ended().thenRun(watch::close);
            toStart.add(this);
            inTurn.execute(ListenerCalls.this::callNext);
        }

        void callGained() {
            boolean works = false;
            if (tryStart()) {
                works = callWatched(listener::gained);
                starts = starts.then(works);
                setWorking(works);
                gained.complete(true);
            }
            if (!works) {
                revoke();
            }
        }

        @Override
        void stop() {
            toStop.add(this);
            inTurn.execute(ListenerCalls.this::callNext);
        }

        @Override
        void revokeAtOnce() {
            revoke();
            if (!urgent.getAndSet(true)) {
                urgentStops.add(this);
                var _ = ended().thenRun(() -> urgentStops.remove(this));
                var _ = gained.thenRunAsync(this::callLost, atOnce);
            }
        }

        /** A call that closes the client or exits must not be waited for. */
        private boolean callWatched(Callback callback) {
            LossWatch watch = watched.join();
            watch.runsOn(Thread.currentThread());
            try {
                return call(callback, shard());
            } finally {
                watch.runsOn(null);
            }
        }

        void callLost() {
            if (!lost.getAndSet(true)) {
                setWorking(false);
                callWatched(listener::lost);
                end();
            }
        }
    }

    @Override
    public ShardWork newWork(OwnedShard shard) {
        return new Calls(shard);
    }

    /** Runs once for each element of the two queues. */
    private void callNext() {
        Calls stopping = toStop.poll();
        if (stopping == null) {
            toStart.remove().callGained();
        } else {
            stopping.callLost();
        }
    }

    private boolean call(Callback callback, OwnedShard shard) {
        Thread.currentThread().setContextClassLoader(classLoader);
        running.put(Thread.currentThread(), time.nanos());
        try {
            callback.call(shard);
            return true;
        } catch (Throwable failure) {
            warnings.warn("A shard listener failed, so the member is releasing the shard.", shard.name(), failure);
            return false;
        } finally {
            running.remove(Thread.currentThread());
        }
    }

    @Override
    public Starts starts() {
        return starts;
    }

    @Override
    public boolean awaitReady(long nanos) {
        CompletableFuture<?>[] calls = Stream.<CompletableFuture<?>>concat(
                        urgentStops.stream().map(Calls::ended), Stream.of(CompletableFuture.runAsync(() -> {}, inTurn)))
                .toArray(CompletableFuture<?>[]::new);
        return time.await(time.nanos() + nanos, CompletableFuture.allOf(calls));
    }

    @Override
    public boolean isOverdue(long nanos) {
        return running.values().stream().anyMatch(began -> time.nanos() - began > nanos);
    }

    @Override
    public boolean startsInTurn() {
        return true;
    }

    @Override
    public boolean isWorkerThread() {
        return running.containsKey(Thread.currentThread());
    }
}

package io.locker.sharding;

import io.locker.api.OwnedShard;
import io.locker.api.ShardGroup;
import io.locker.internal.concurrent.DaemonThreads;
import io.locker.internal.work.WatchedHold;
import io.locker.internal.work.WorkRunner;
import io.locker.sharding.StartBackoff.Starts;
import io.locker.spi.TimeSource;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Runs a body for each of a member's shards, on a thread of its own. A body has no call that could tell of a successful
 * start, so it counts as started once it has run for {@link #PROBATION}, or has returned.
 */
final class ShardBodies implements ShardWorkers {
    private static final long PROBATION = TimeUnit.SECONDS.toNanos(30);

    private final ShardGroup.Body body;
    private final TimeSource time;
    private final ShardWarnings warnings;
    private final @Nullable ClassLoader classLoader = Thread.currentThread().getContextClassLoader();
    private final Map<Thread, Run> running = new ConcurrentHashMap<>();
    private final AtomicReference<Starts> starts = new AtomicReference<>(Starts.NONE);

    ShardBodies(ShardGroup.Body body, TimeSource time, ShardWarnings warnings) {
        this.body = body;
        this.time = time;
        this.warnings = warnings;
    }

    /** One run of the body. */
    private final class Run extends ShardWork {
        private final WorkRunner runner;
        private final long startedAt = time.nanos();
        private final AtomicBoolean onProbation = new AtomicBoolean(true);
        private volatile @Nullable Long stoppedAt;

        Run(OwnedShard shard) {
            super(shard);
            runner = WorkRunner.ofEndlessWork(shard.hold(), _ -> {});
        }

        @Override
        void schedule() {
            Thread thread = DaemonThreads.create("locker-shards-body", this::run);
            thread.setContextClassLoader(classLoader);
            try {
                thread.start();
            } catch (OutOfMemoryError noThread) {
                fail(noThread);
                revoke();
            }
        }

        private void run() {
            running.put(Thread.currentThread(), this);
            try {
                if (tryStart()) {
                    runner.run(this::work);
                    if (isWanted()) {
                        count(true);
                    }
                }
            } catch (Throwable thrown) {
                if (isWanted()) {
                    fail(thrown);
                } else if (!WorkRunner.signalsStop(thrown)) {
                    warnings.warn("A shard's body failed while it was stopping.", shard().name(), thrown);
                }
            } finally {
                running.remove(Thread.currentThread());
                Thread.interrupted(); // the body may have restored its interrupt
                end();
            }
        }

        private boolean work() throws Exception {
            setWorking(true);
            try {
                body.work(shard());
                return true;
            } finally {
                setWorking(false);
            }
        }

        private boolean isWanted() {
            return state() != State.REVOKED && shard().hold().isValid();
        }

        private void fail(Throwable thrown) {
            count(false);
            warnings.warn("A shard's body failed, so the member is releasing the shard.", shard().name(), thrown);
        }

        /** An interrupt may wait for the body's I/O, which the other shards must not wait for. */
        @Override
        void stop() {
            stoppedAt = time.nanos();
            if (WatchedHold.lossOf(shard().hold()) == null) { // the runner hears of a loss by itself
                DaemonThreads.start("locker-shards-stop", runner::stop);
            }
        }
    }

    private void count(boolean succeeded) {
        starts.updateAndGet(before -> before.then(succeeded));
    }

    @Override
    public ShardWork newWork(OwnedShard shard) {
        return new Run(shard);
    }

    @Override
    public Starts starts() {
        for (Run run : running.values()) {
            if (time.nanos() - run.startedAt >= PROBATION && run.isWanted() && run.onProbation.getAndSet(false)) {
                count(true);
            }
        }
        return Objects.requireNonNull(starts.get());
    }

    @Override
    public boolean awaitReady(long nanos) {
        return true;
    }

    @Override
    public boolean isOverdue(long nanos) {
        return running.values().stream()
                .map(run -> run.stoppedAt)
                .anyMatch(stoppedAt -> stoppedAt != null && time.nanos() - stoppedAt > nanos);
    }

    @Override
    public boolean startsInTurn() {
        return false;
    }

    @Override
    public boolean isWorkerThread() {
        return running.containsKey(Thread.currentThread());
    }
}

package io.locker.merging;

import io.locker.api.Hold;
import io.locker.api.LockName;
import io.locker.api.MergeOptions;
import io.locker.api.MergePoint;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The merge point of one client, one name and one worker; what is submitted goes with all that the client submits.
 *
 * <p>The size of a result is limited, because the result passes through the lock's state in a store, or through every
 * replica of a log.
 *
 * <p>Locker chooses the ids of operations. If callers chose them, {@code JdbcMergeGuard} could not know when to delete
 * an outcome.
 */
public final class ClientMergePoint<O, R> implements MergePoint<O, R> {
    private final MergePointRegistry points;
    private final LockName name;
    private final MergeOptions<O, R> options;
    private final MergeWorkerConfig work;

    /** Creates a merge point. No I/O. */
    public ClientMergePoint(MergePointRegistry points, LockName name, MergeOptions<O, R> options, Worker<O, R> worker) {
        this.points = points;
        this.name = name;
        this.options = options;
        ClassLoader classLoader = Thread.currentThread().getContextClassLoader();
        Optional<Duration> maxRunTime = points.workerOptions().maxRunTime();
        work = MergeWorkerConfig.of(options, new TypedWorker<>(worker, options, classLoader, maxRunTime));
    }

    @Override
    public LockName name() {
        return name;
    }

    @Override
    public R submit(O operation) throws InterruptedException {
        points.checkMayWait(name);
        return options.results()
                .decode(points.submit(name, text(operation), work, null).await());
    }

    @Override
    public R submit(O operation, Duration longest) throws InterruptedException {
        Objects.requireNonNull(longest, "longest");
        points.checkMayWait(name);
        return options.results()
                .decode(points.submit(name, text(operation), work, longest).await());
    }

    @Override
    public CompletableFuture<R> submitAsync(O operation) {
        return points.submit(name, text(operation), work, null)
                .promise(result -> options.results().decode(result));
    }

    private String text(O operation) {
        return options.operations().encode(Objects.requireNonNull(operation, "operation"));
    }

    @Override
    public String toString() {
        return "MergePoint[name=" + name.value() + "]";
    }

    private record TypedWorker<O, R>(
            Worker<O, R> worker,
            MergeOptions<O, R> options,
            @Nullable ClassLoader classLoader,
            Optional<Duration> maxRunTime)
            implements MergeWorkerConfig.BatchWorker {
        @Override
        public void apply(List<EncodedOperation> batch, Hold hold) throws Exception {
            worker.apply(new TypedBatch<>(hold, batch, options));
        }
    }
}

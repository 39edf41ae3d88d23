package io.locker.merging;

import io.locker.api.LockName;
import io.locker.api.MergeOptions;
import io.locker.api.SingleFlight;
import io.locker.api.TextCodec;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.Callable;

/**
 * A computation that one does for all: a merge point on which each process has one operation under way, and whose turn
 * gives the outcome of one computation to all that wait.
 */
final class ClientSingleFlight<T> implements SingleFlight<T> {
    private final MergePointRegistry points;
    private final LockName name;
    private final TextCodec<T> codec;

    ClientSingleFlight(MergePointRegistry points, LockName name, TextCodec<T> codec) {
        this.points = points;
        this.name = name;
        this.codec = codec;
    }

    @Override
    public LockName name() {
        return name;
    }

    @Override
    public T get(Callable<? extends T> computation) throws InterruptedException {
        points.checkMayWait(name);
        return codec.decode(points.join(name, work(computation), null).await());
    }

    @Override
    public T get(Callable<? extends T> computation, Duration longest) throws InterruptedException {
        Objects.requireNonNull(longest, "longest");
        points.checkMayWait(name);
        return codec.decode(points.join(name, work(computation), longest).await());
    }

    private MergeWorkerConfig work(Callable<? extends T> computation) {
        Objects.requireNonNull(computation, "computation");
        return new MergeWorkerConfig(
                MergeWorkerConfig.FLIGHT,
                MergeOptions.MAX_TEXT,
                Integer.MAX_VALUE,
                Integer.MAX_VALUE,
                (batch, hold) -> batch.get(0).settle(compute(computation)));
    }

    private OperationOutcome compute(Callable<? extends T> computation) throws Exception {
        String text = codec.encode(Objects.requireNonNull(computation.call(), "A computation must not return null."));
        return text.length() <= MergeOptions.MAX_TEXT && WorkFormat.isWhole(text)
                ? OperationOutcome.result(text)
                : OperationOutcome.failure(
                        "The result is too long, or has half a surrogate pair; return where it is stored. length="
                                + text.length() + " limit=" + MergeOptions.MAX_TEXT);
    }
}

package io.locker.merging;

import io.locker.api.Hold;
import io.locker.api.LockName;
import io.locker.api.MergeOptions;
import io.locker.api.SingleFlight;
import io.locker.api.TextCodec;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.function.Supplier;

/**
 * A computation that one does for all: a merge point on which each process has one operation under way, and whose
 * worker gives all that have come by the end of the computation the same result.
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
                (batch, hold, late) -> compute(computation, hold, late));
    }

    /** Whoever has come while it was computed gets the result as well. A failure is one for all. */
    private void compute(Callable<? extends T> computation, Hold hold, Supplier<List<EncodedOperation>> late) {
        OperationOutcome outcome;
        try {
            String text = codec.encode(Objects.requireNonNull(computation.call(), "result"));
            outcome = text.length() <= MergeOptions.MAX_TEXT && WorkFormat.isWhole(text)
                    ? OperationOutcome.result(text)
                    : OperationOutcome.failure("The result cannot travel; return the place where it is. length="
                            + text.length() + " limit=" + MergeOptions.MAX_TEXT);
        } catch (Exception | Error e) {
            outcome = OperationOutcome.thrown(e);
        }
        OperationOutcome told = outcome;
        if (hold.isValid()) {
            late.get().forEach(item -> item.settle(told));
        }
    }
}

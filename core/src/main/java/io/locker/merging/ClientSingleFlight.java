package io.locker.merging;

import io.locker.api.LockName;
import io.locker.api.MergeOptions;
import io.locker.api.SingleFlight;
import io.locker.api.TextCodec;
import io.locker.api.WorkerOptions;
import io.locker.internal.concurrent.CallerTrace;
import io.locker.internal.text.Texts;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * A computation that one does for all: a merge point on which each process has one operation under way, and whose turn
 * gives the outcome of one computation to all that wait.
 *
 * <p>No caller gets the result before the holder knows all waiters. Otherwise a caller could get it, change the data,
 * ask again through another process, and get the old result. So delivery takes two round trips. On a log or a service,
 * the holder first catches up, and then sends the results. On a store, it writes the results, and then each waiter
 * reads them. The store refuses that write if the inbox has a claim that the holder has not seen. Such a claim costs a
 * third round trip, or a new computation if the write's outcome is unknown.
 */
public final class ClientSingleFlight<T> implements SingleFlight<T> {
    private final MergePointRegistry points;
    private final LockName name;
    private final TextCodec<T> codec;
    private final Optional<Duration> maxRunTime;

    /** Creates a single flight with the client's time limit. No I/O. */
    public ClientSingleFlight(MergePointRegistry points, LockName name, TextCodec<T> codec) {
        this(points, name, codec, points.workerOptions());
    }

    /** Creates a single flight with its own time limit. No I/O. */
    public ClientSingleFlight(MergePointRegistry points, LockName name, TextCodec<T> codec, Duration maxRunTime) {
        this(points, name, codec, points.workerOptions().withMaxRunTime(maxRunTime));
    }

    private ClientSingleFlight(MergePointRegistry points, LockName name, TextCodec<T> codec, WorkerOptions options) {
        maxRunTime = options.maxRunTime();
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
        return codec.decode(points.join(name, caller(computation, points.newMailbox()), null)
                .await());
    }

    @Override
    public T get(Callable<? extends T> computation, Duration longest) throws InterruptedException {
        Objects.requireNonNull(longest, "longest");
        points.checkMayWait(name);
        return codec.decode(points.join(name, caller(computation, points.newMailbox()), longest)
                .await());
    }

    @Override
    public CompletableFuture<T> getAsync(Callable<? extends T> computation) {
        return points.join(name, caller(computation, null), null).promise(codec::decode);
    }

    @Override
    public CompletableFuture<T> getAsync(Callable<? extends T> computation, Duration longest) {
        Objects.requireNonNull(longest, "longest");
        return points.join(name, caller(computation, null), longest).promise(codec::decode);
    }

    private InFlightComputations.Caller caller(Callable<? extends T> computation, @Nullable CallerMailbox mailbox) {
        Objects.requireNonNull(computation, "computation");
        return new InFlightComputations.Caller(
                CallerTrace.around(() -> compute(computation)),
                Thread.currentThread().getContextClassLoader(),
                maxRunTime,
                mailbox,
                new CompletableFuture<>());
    }

    private OperationOutcome compute(Callable<? extends T> computation) throws Exception {
        String text = codec.encode(Objects.requireNonNull(computation.call(), "A computation must not return null."));
        return text.length() <= MergeOptions.MAX_TEXT && Texts.isWellFormed(text)
                ? OperationOutcome.result(text)
                : OperationOutcome.failure(
                        "The result is too long or contains an unpaired surrogate; store it elsewhere and return a"
                                + " reference. length="
                                + text.length() + " limit=" + MergeOptions.MAX_TEXT);
    }
}

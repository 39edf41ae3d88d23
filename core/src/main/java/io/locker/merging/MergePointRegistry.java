package io.locker.merging;

import io.locker.api.LimitReachedException;
import io.locker.api.LockName;
import io.locker.api.LockTimeoutException;
import io.locker.api.MergeOptions;
import io.locker.api.MergePoint;
import io.locker.api.SingleFlight;
import io.locker.api.TextCodec;
import io.locker.merging.InFlightComputations.Flight;
import io.locker.merging.ResultWaiter.TimeLimit;
import io.locker.spi.TimeSource;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** All merge points of one client. What is submitted on one name goes together, whoever has made the merge point. */
public final class MergePointRegistry {
    private final WorkClaimSender claims;
    private final String client;
    private final AtomicLong numbers = new AtomicLong();
    private final Map<Place, MergeQueue> queues = new ConcurrentHashMap<>();
    private final InFlightComputations flights = new InFlightComputations();

    private record Place(String kind, LockName name) {}

    /** An operation that was just submitted, and the queue in which it is. */
    record Added(MergeQueue queue, Submission submission) {}

    /**
     * Makes the merge points of a client. No I/O.
     *
     * @param claims how the client claims locks
     * @param client a name for the client that none ever had or will have
     */
    public MergePointRegistry(WorkClaimSender claims, String client) {
        this.claims = claims;
        this.client = client;
    }

    /**
     * Returns a merge point. No I/O.
     *
     * @param name its name
     * @param options how values travel, and how much at a time
     * @param worker applies a batch
     * @param <O> what is submitted
     * @param <R> what comes of it
     * @return the merge point
     */
    public <O, R> MergePoint<O, R> mergePoint(
            LockName name, MergeOptions<O, R> options, MergePoint.Worker<O, R> worker) {
        return new ClientMergePoint<>(this, name, options, worker);
    }

    /**
     * Returns a computation that one does for all. No I/O.
     *
     * @param name its name
     * @param codec how the result travels
     * @param <T> the type of the result
     * @return the computation
     */
    public <T> SingleFlight<T> singleFlight(LockName name, TextCodec<T> codec) {
        return new ClientSingleFlight<>(this, name, codec);
    }

    /**
     * Lets the batches end that are being applied, so that all whom they are for can be told.
     *
     * @param giveUpAt until when to wait for that, on the client's clock
     */
    public void close(long giveUpAt) {
        queues.values().forEach(MergeQueue::endTurn);
        for (MergeQueue queue : queues.values()) {
            boolean unused = claims.time().await(giveUpAt, queue.turnOver());
        }
    }

    /** Submits an operation, for a limited time unless that is null. */
    ResultWaiter submit(LockName name, String text, MergeWorkerConfig work, @Nullable Duration longest) {
        check(name, text);
        long limit = nanos(longest);
        Added added = add(name, text, work, longest != null);
        Submission submission = added.submission;
        TimeLimit timeLimit =
                longest == null ? null : timeLimit(submission.answer(), limit, () -> added.queue.expire(submission));
        begin(added.queue, new Place(work.kind(), name));
        return new ResultWaiter(
                name,
                submission.answer(),
                timeLimit,
                () -> added.queue.giveUp(submission),
                added.queue::others,
                claims);
    }

    /** Waits for the computation that this process awaits, or has one claimed for. */
    ResultWaiter join(LockName name, MergeWorkerConfig work, @Nullable Duration longest) {
        check(name, "");
        long limit = nanos(longest);
        Flight flight = flights.join(name, () -> add(name, "", work, longest != null));
        MergeQueue queue = flight.operation().queue();
        CompletableFuture<OperationOutcome> answer =
                flight.operation().submission().answer().copy();
        TimeLimit timeLimit = longest == null
                ? null
                : timeLimit(answer, limit, () -> answer.completeExceptionally(flightTimeout(queue)));
        AtomicBoolean left = new AtomicBoolean();
        Runnable leave = () -> {
            if (left.compareAndSet(false, true)) {
                flights.leave(flight);
            }
        };
        CompletableFuture<?> unused = answer.whenComplete((outcome, failure) -> leave.run());
        begin(queue, new Place(work.kind(), name));
        return new ResultWaiter(name, answer, timeLimit, leave, queue::others, claims);
    }

    private static LockTimeoutException flightTimeout(MergeQueue queue) {
        return new LockTimeoutException(
                queue.seen(),
                "awaited=the result of a computation" + (queue.isWorking() ? " worker=this process" : ""));
    }

    /**
     * Refuses a caller that must not wait: one that was interrupted before, as {@link java.util.concurrent} does, and
     * one that holds the lock as a worker, and so would wait for itself.
     */
    void checkMayWait(LockName name) throws InterruptedException {
        if (Thread.interrupted()) {
            throw new InterruptedException("The thread was interrupted before it submitted anything.");
        }
        if (isWorker(new Place(MergeWorkerConfig.MERGE, name)) || isWorker(new Place(MergeWorkerConfig.FLIGHT, name))) {
            throw new IllegalStateException("A worker or computation would wait for itself; use another name, or"
                    + " submitAsync without waiting. name=" + name.value());
        }
    }

    private boolean isWorker(Place place) {
        MergeQueue queue = queues.get(place);
        return queue != null && queue.isCalledByWorker();
    }

    private void check(LockName name, String text) {
        if (claims.isClosed()) {
            throw new IllegalStateException("The client is closed. name=" + name.value());
        }
        if (text.length() > MergeOptions.MAX_TEXT) {
            throw new LimitReachedException("An operation is too long. name=" + name.value() + " length="
                    + text.length() + " limit=" + MergeOptions.MAX_TEXT);
        }
        if (!WorkFormat.isWhole(text)) {
            throw new IllegalArgumentException(
                    "An operation must not contain half a surrogate pair. name=" + name.value());
        }
    }

    private static long nanos(@Nullable Duration longest) {
        if (longest != null && (longest.compareTo(Duration.ofMillis(1)) < 0 || longest.toDays() > 3650)) {
            throw new IllegalArgumentException(
                    "The time to wait is 1 ms at least and ten years at most. timeout=" + longest);
        }
        return longest == null ? 0 : longest.toNanos();
    }

    private Added add(LockName name, String text, MergeWorkerConfig work, boolean hasLimit) {
        Place place = new Place(work.kind(), name);
        while (true) {
            MergeQueue queue = queues.computeIfAbsent(place, absent -> new MergeQueue(claims, name, client, numbers));
            Submission submission = queue.add(text, work, hasLimit);
            if (submission != null) {
                return new Added(queue, submission);
            }
            queues.remove(place, queue);
        }
    }

    /** Has somebody go through a queue, if nobody does. */
    private void begin(MergeQueue queue, Place place) {
        if (queue.begin()) {
            claims.workers().execute(() -> {
                queue.run();
                // A client that closes has to find the queue until the last hold is given back.
                CompletableFuture<?> unused = queue.turnOver().whenComplete((over, failure) -> {
                    if (queue.drop()) {
                        queues.remove(place, queue);
                    }
                });
            });
        }
    }

    private TimeLimit timeLimit(CompletableFuture<OperationOutcome> answer, long nanos, Runnable expire) {
        TimeSource time = claims.time();
        CompletableFuture<Boolean> over = new CompletableFuture<>();
        TimeSource.Timer timer = time.at(time.nanos() + nanos, () -> over.complete(true));
        CompletableFuture<?> unused = answer.whenComplete((outcome, failure) -> {
            timer.cancel();
            over.complete(true);
        });
        return new TimeLimit(over, expire);
    }
}

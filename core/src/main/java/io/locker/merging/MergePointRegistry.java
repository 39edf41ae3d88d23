package io.locker.merging;

import io.locker.api.LimitReachedException;
import io.locker.api.LockName;
import io.locker.api.LockTimeoutException;
import io.locker.api.MergeOptions;
import io.locker.api.WorkerOptions;
import io.locker.internal.text.Texts;
import io.locker.merging.InFlightComputations.Flight;
import io.locker.merging.ResultWaiter.TimeLimit;
import io.locker.spi.TimeSource;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The merge points of one client. Operations on the same name are batched together, whichever merge point instance they
 * were submitted to.
 */
public final class MergePointRegistry {
    private final WorkClaimSender claims;
    private final MergeContext context;
    private final Map<Place, ClaimLoop> loops = new ConcurrentHashMap<>();
    private final InFlightComputations flights = new InFlightComputations();
    private volatile boolean draining;

    private record Place(String kind, LockName name) {}

    /** Creates the registry of a client, under a name that is never reused. No I/O. */
    public MergePointRegistry(WorkClaimSender claims, String client) {
        this.claims = claims;
        context = MergeContext.of(claims, client);
    }

    WorkerOptions workerOptions() {
        return claims.workerOptions();
    }

    @Nullable
    CallerMailbox newMailbox() {
        return claims.workerOptions().executor().isPresent() ? new CallerMailbox() : null;
    }

    /** Refuses new calls except from workers, and returns whether all pending ones ended in time. */
    public boolean drain(Duration timeout) throws InterruptedException {
        long nanos = nanos(timeout);
        if (context.nestedWaits().current() != null) {
            throw new IllegalStateException(
                    "A worker or computation must not call drain, because that would deadlock.");
        }
        draining = true;
        CompletableFuture<Boolean> drained = new CompletableFuture<>();
        TimeSource.Timer timer = claims.time().at(claims.time().nanos() + nanos, () -> drained.complete(false));
        try {
            completeWhenIdle(drained);
            return drained.get();
        } catch (ExecutionException e) {
            throw new IllegalStateException("Draining failed unexpectedly.", e);
        } finally {
            timer.cancel();
        }
    }

    private void completeWhenIdle(CompletableFuture<Boolean> drained) {
        List<CompletableFuture<?>> pending = new ArrayList<>();
        for (ClaimLoop loop : loops.values()) {
            loop.queue().pending().forEach(one -> pending.add(one.answer()));
            pending.add(loop.released());
        }
        pending.removeIf(CompletableFuture::isDone);
        if (pending.isEmpty()) {
            claims.callbacks().execute(() -> drained.complete(true));
        } else if (!drained.isDone()) {
            CompletableFuture<?> _ = CompletableFuture.allOf(pending.toArray(CompletableFuture<?>[]::new))
                    .whenCompleteAsync((result, failure) -> completeWhenIdle(drained), claims.background());
        }
    }

    /** Waits, until a time on the client's clock, for the running batches, so that their callers get the results. */
    public void close(long giveUpAt) {
        long lastBatchAt = giveUpAt - (giveUpAt - claims.time().nanos()) / 2;
        loops.values().forEach(loop -> loop.close(lastBatchAt));
        for (ClaimLoop loop : loops.values()) {
            claims.time().await(giveUpAt, loop.released());
        }
    }

    /** Submits an operation, for a limited time unless that is null. */
    ResultWaiter submit(LockName name, String text, MergeWorkerConfig work, @Nullable Duration longest) {
        check(name, text);
        long limit = nanos(longest);
        QueuedOperation added = add(name, text, work, longest != null);
        Submission submission = added.submission();
        TimeLimit timeLimit = longest == null
                ? null
                : timeLimit(submission.answer(), limit, () -> added.loop().expire(submission));
        added.loop().start();
        Consumer<RuntimeException> leave = why -> {
            added.loop().giveUp(submission);
            added.loop().queue().fail(submission, why);
        };
        return new ResultWaiter(context, added.loop(), submission.answer(), timeLimit, leave, null);
    }

    /** Waits for the computation that this process awaits, or has one claimed for. */
    ResultWaiter join(LockName name, InFlightComputations.Caller caller, @Nullable Duration longest) {
        check(name, "");
        long limit = nanos(longest);
        Flight flight =
                flights.join(name, caller, work -> add(name, WorkFormat.FLIGHT_OPERATION, work, longest != null));
        ClaimLoop loop = flight.operation().loop();
        CompletableFuture<OperationOutcome> answer = caller.answer();
        TimeLimit timeLimit = longest == null ? null : timeLimit(answer, limit, () -> flightTimeout(loop));
        CompletableFuture<?> _ = answer.whenComplete((outcome, failure) -> flights.leave(flight, caller));
        CompletableFuture<OperationOutcome> shared =
                flight.operation().submission().answer();
        CompletableFuture<?> _ = shared.whenComplete((outcome, failure) -> {
            if (failure == null) {
                answer.complete(outcome);
            } else if (!shared.isCancelled()) {
                answer.completeExceptionally(failure);
            }
        });
        loop.start();
        return new ResultWaiter(context, loop, answer, timeLimit, answer::completeExceptionally, caller.mailbox());
    }

    private static LockTimeoutException flightTimeout(ClaimLoop loop) {
        return new LockTimeoutException(
                loop.seen(), "awaited=the result of a computation" + (loop.isWorking() ? " worker=this process" : ""));
    }

    /**
     * Refuses a caller that must not wait: one that was interrupted before, as {@link java.util.concurrent} does, and
     * one that holds the lock as a worker, and so would wait for itself.
     */
    void checkMayWait(LockName name) throws InterruptedException {
        if (Thread.interrupted()) {
            throw new InterruptedException("The thread was interrupted before it submitted anything.");
        }
        NestedWaits.Worker worker = context.nestedWaits().current();
        if (worker != null && worker.name().equals(name)) {
            throw new IllegalStateException("A worker or computation cannot wait for its own lock; use another name, or"
                    + " submitAsync without waiting. name=" + name.value());
        }
    }

    private void check(LockName name, String text) {
        if (claims.isClosed()) {
            throw new IllegalStateException("The client is closed. name=" + name.value());
        }
        if (draining && context.nestedWaits().current() == null) {
            throw new IllegalStateException("The client is draining and accepts no new work. name=" + name.value());
        }
        if (text.length() > MergeOptions.MAX_TEXT) {
            throw new LimitReachedException("An operation is too long. name=" + name.value() + " length="
                    + text.length() + " limit=" + MergeOptions.MAX_TEXT);
        }
        if (!Texts.isWellFormed(text)) {
            throw new IllegalArgumentException(
                    "An operation must not contain an unpaired surrogate. name=" + name.value());
        }
    }

    private static long nanos(@Nullable Duration longest) {
        if (longest != null && (longest.compareTo(Duration.ofMillis(1)) < 0 || longest.toDays() > 3650)) {
            throw new IllegalArgumentException("The timeout must be between 1 ms and ten years. timeout=" + longest);
        }
        return longest == null ? 0 : longest.toNanos();
    }

    private QueuedOperation add(LockName name, String text, MergeWorkerConfig work, boolean hasLimit) {
        Place place = new Place(work.kind(), name);
        while (true) {
            ClaimLoop loop = loops.computeIfAbsent(
                    place, absent -> new ClaimLoop(context, name, dropped -> loops.remove(place, dropped)));
            Submission submission = loop.queue().add(text, work, hasLimit);
            if (submission != null) {
                return new QueuedOperation(loop, submission);
            }
            loops.remove(place, loop);
        }
    }

    private TimeLimit timeLimit(
            CompletableFuture<OperationOutcome> answer, long nanos, Supplier<RuntimeException> expire) {
        TimeSource time = claims.time();
        CompletableFuture<Boolean> over = new CompletableFuture<>();
        TimeSource.Timer timer = time.at(time.nanos() + nanos, () -> over.complete(true));
        CompletableFuture<?> _ = answer.whenComplete((outcome, failure) -> {
            timer.cancel();
            over.complete(true);
        });
        return new TimeLimit(over, expire);
    }
}

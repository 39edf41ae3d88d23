package io.locker.merging;

import io.locker.api.BackendUnavailableException;
import io.locker.api.Hold;
import io.locker.api.LimitReachedException;
import io.locker.api.LockException;
import io.locker.api.LockInfo;
import io.locker.api.LockName;
import io.locker.api.LockTimeoutException;
import io.locker.api.OutcomeUnknownException;
import io.locker.internal.failure.Backoff;
import io.locker.internal.failure.RetryPolicy;
import io.locker.internal.payload.TextSize;
import io.locker.merging.WorkClaimSender.ClaimOutcome;
import io.locker.merging.WorkClaimSender.Turn;
import io.locker.merging.WorkClaimSender.WorkClaim;
import io.locker.merging.WorkerPool.Job;
import io.locker.merging.WorkerPool.Permit;
import io.locker.merging.WorkerPool.Priority;
import io.locker.spi.TimeSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Sends the claims of one {@link MergeQueue}, one at a time, until the queue is empty. Each step schedules the next.
 * The loop has a thread only while it sends a claim or runs a turn.
 */
final class ClaimLoop {
    private static final Backoff BACKOFF = Backoff.ofMillis(100, 800);

    /** How long a granted lock waits for a thread. */
    private static final long START_TIMEOUT_NANOS = 1_000_000_000L;

    /**
     * The work of a claim whose operations are too large to send. No holder knows this kind, so it gets its own turn.
     */
    private static final String TURN_ONLY = "turn1:";

    private final MergeContext context;
    private final WorkClaimSender claims;
    private final MergeQueue queue;
    private final Consumer<ClaimLoop> onDropped;
    private final AtomicInteger blockedWorkers = new AtomicInteger();
    private volatile boolean nested;
    private volatile @Nullable Job job;
    private volatile @Nullable WorkClaim claim;
    private volatile @Nullable MergeTurn turn;
    private volatile CompletableFuture<?> released = CompletableFuture.completedFuture(true);
    private boolean workWasRefused;
    private int failures;

    ClaimLoop(MergeContext context, LockName name, Consumer<ClaimLoop> onDropped) {
        this.context = context;
        this.onDropped = onDropped;
        claims = context.claims();
        queue = new MergeQueue(context, name);
    }

    MergeQueue queue() {
        return queue;
    }

    /** Starts the loop unless it is running. */
    void start() {
        if (!nested && context.nestedWaits().current() != null) {
            nested = true;
            reprioritize();
        }
        if (queue.begin()) {
            context.pool().submit(claimJob());
        }
    }

    /** Exempts this name from the concurrency limit until a blocked worker has its answer. */
    void awaitedByWorker(CompletableFuture<?> answer) {
        blockedWorkers.incrementAndGet();
        CompletableFuture<?> _ = answer.whenComplete((result, failure) -> blockedWorkers.decrementAndGet());
        reprioritize();
    }

    private void reprioritize() {
        Job waiting = job;
        if (waiting != null && context.pool().cancel(waiting)) {
            context.pool().submit(waiting);
        }
    }

    private Job newJob(Priority base, Consumer<Permit> body) {
        Job created =
                new Job(() -> blockedWorkers.get() > 0 ? Priority.AWAITED : nested ? Priority.NESTED : base, body);
        job = created;
        return created;
    }

    private Job claimJob() {
        return newJob(Priority.NEW, this::sendClaim);
    }

    private void sendClaim(Permit permit) {
        claim = null;
        int maxBytes = claims.limits().claimBytes();
        List<Submission> taken = queue.takeForClaim(maxBytes);
        if (taken.isEmpty()) {
            // A closing client must find this loop until its last hold is released.
            CompletableFuture<?> _ = released.whenComplete((result, failure) -> {
                if (queue.drop()) {
                    onDropped.accept(this);
                }
            });
            return;
        }
        boolean carriesWork =
                !workWasRefused && TextSize.escapedBytes(taken.getFirst().text()) <= maxBytes;
        List<Submission> operations = carriesWork ? queue.markSent(taken) : taken;
        if (operations.isEmpty()) {
            continueLoop(permit);
            return;
        }
        MergeWorkerConfig work = operations.getFirst().work();
        WorkClaim sent;
        try {
            // A holder that merges sees new claims whenever it sends results. One that computes must be woken.
            sent = claims.claim(
                    queue.name(), carriesWork ? queue.encode(operations) : TURN_ONLY, work.purpose(), work.isFlight());
        } catch (RuntimeException e) {
            onOutcome(new ClaimOutcome.Failed(e, false), operations, permit);
            return;
        }
        claim = sent;
        withdrawIfUnused();
        // Keeping the permit until the first response stops a client from taking more locks than it can serve.
        claims.join(CompletableFuture.anyOf(sent.outcome(), sent.queued()));
        if (sent.outcome().isDone()) {
            onOutcome(sent.outcome().join(), operations, permit);
        } else {
            CompletableFuture<?> _ = sent.outcome()
                    .thenAcceptAsync(outcome -> onOutcome(outcome, operations, null), claims.background());
        }
    }

    private void onOutcome(ClaimOutcome outcome, List<Submission> operations, @Nullable Permit permit) {
        switch (outcome) {
            case ClaimOutcome.Granted granted -> {
                failures = 0;
                workWasRefused = false;
                queue.onClaimEnded(
                        operations, Objects.requireNonNull(claim).queued().isDone());
                if (permit == null) {
                    awaitPermit(granted.turn(), operations);
                } else {
                    startTurn(granted.turn(), operations, permit);
                }
                return;
            }
            case ClaimOutcome.Settled(String result) -> {
                failures = 0;
                queue.onClaimEnded(operations, true);
                deliver(operations, result);
            }
            case ClaimOutcome.Withdrawn(boolean wasKnown) -> queue.onClaimEnded(operations, wasKnown);
            case ClaimOutcome.Failed(RuntimeException why, boolean wasKnown) -> {
                queue.onClaimEnded(operations, wasKnown);
                // A backend may have a lower size limit than it declares, so one claim without the operations follows.
                workWasRefused = !workWasRefused && why instanceof LockException && !RetryPolicy.mayPass(why);
                if (workWasRefused) {
                    queue.putBack(operations);
                } else {
                    retryOrFail(operations, why);
                }
            }
        }
        continueLoop(permit);
    }

    /** Releases the lock if no permit becomes free: another client may have an idle worker. */
    private void awaitPermit(Turn granted, List<Submission> operations) {
        Job start = newJob(Priority.GRANTED, permit -> startTurn(granted, operations, permit));
        context.pool().submit(start);
        afterStartTimeout(() -> {
            if (context.pool().cancel(start)) {
                claims.background().execute(() -> {
                    released = granted.release();
                    queue.putBack(operations);
                    continueLoop(null);
                });
            }
        });
    }

    private void afterStartTimeout(Runnable task) {
        TimeSource time = claims.threadTime();
        time.at(time.nanos() + START_TIMEOUT_NANOS, task);
    }

    private void startTurn(Turn granted, List<Submission> operations, Permit permit) {
        MergeTurn next = new MergeTurn(context, granted, queue, operations, permit);
        released = next.released();
        turn = next;
        CompletableFuture<?> _ = next.ended().thenAccept(why -> {
            turn = null;
            retryOrFail(next.unanswered(), why);
            continueLoop(permit);
            permit.releaseIfDetached();
        });
        MergeWorkerConfig.BatchWorker worker = operations.getFirst().work().worker();
        worker.onTurn();
        Executor executor = claims.workerOptions().executor().orElse(null);
        if (executor == null) {
            next.run();
            return;
        }
        permit.detach();
        rescueIfStuck(next, granted.hold());
        worker.launch(() -> {
            try {
                executor.execute(next::run);
            } catch (RuntimeException | OutOfMemoryError e) {
                next.refuse(new LimitReachedException(
                        "The executor rejected the work. name=" + queue.name().value() + " why=" + e));
            }
        });
    }

    /**
     * Takes a turn away from the executor if its hold is lost, or if a worker that occupies the executor may need it.
     */
    private void rescueIfStuck(MergeTurn waiting, Hold hold) {
        afterStartTimeout(() -> {
            if (waiting.hasStarted()) {
                return;
            }
            if (nested || blockedWorkers.get() > 0 || hold.lost().isDone()) {
                claims.workers().execute(waiting::run);
            } else {
                rescueIfStuck(waiting, hold);
            }
        });
    }

    private void continueLoop(@Nullable Permit permit) {
        if (claims.isClosed()) {
            queue.failGathered(this::closed);
        }
        if (failures > 1 && !queue.isEmpty()) {
            TimeSource time = claims.time();
            time.at(
                    time.nanos() + BACKOFF.delay(failures - 1),
                    () -> context.pool().submit(claimJob()));
        } else if (permit == null) {
            context.pool().submit(claimJob());
        } else {
            context.pool().enqueue(claimJob());
        }
    }

    private void deliver(List<Submission> operations, String result) {
        List<OperationOutcome> outcomes;
        try {
            outcomes = WorkFormat.outcomes(result);
            if (outcomes.size() != operations.size()) {
                throw new IllegalArgumentException(
                        "The number of outcomes does not match the number of operations. count=" + outcomes.size());
            }
        } catch (IllegalArgumentException e) {
            retryOrFail(operations, new OutcomeUnknownException("The holder's response cannot be read.", e));
            return;
        }
        for (int i = 0; i < outcomes.size(); i++) {
            queue.complete(operations.get(i), outcomes.get(i));
        }
    }

    /** A caller without a timeout fails fast only if the client has never reached its backend. */
    private void retryOrFail(List<Submission> operations, RuntimeException why) {
        List<Submission> again = new ArrayList<>();
        for (Submission one : operations) {
            boolean isPatient = one.hasLimit() || claims.hasReachedBackend() || queue.mayBeApplied(one);
            if (claims.isClosed()) {
                queue.fail(one, closed());
            } else if (isPatient && RetryPolicy.mayPass(why)) {
                one.lastFailure = why;
                again.add(one);
            } else {
                queue.fail(one, why);
            }
        }
        if (failures > 0 && !again.stream().allMatch(Submission::hasLimit)) {
            claims.logRetry(why);
        }
        queue.putBack(again);
        failures += operations.isEmpty() ? 0 : 1;
    }

    private RuntimeException closed() {
        return new BackendUnavailableException(
                "The client was closed while the operation was waiting; call drain before close. name="
                        + queue.name().value(),
                null);
    }

    /** Fails the operations that have not been sent, and lets a turn start no batch after {@code lastBatchAt}. */
    void close(long lastBatchAt) {
        MergeTurn present = turn;
        if (present != null) {
            present.stopBy(lastBatchAt);
        }
        queue.failGathered(this::closed);
    }

    /** Completes when the hold of the latest turn is released. */
    CompletableFuture<?> released() {
        return released;
    }

    /** Ends the wait of a caller whose timeout has elapsed, and returns its exception. May query the backend. */
    RuntimeException expire(Submission one) {
        LockInfo seen = seen();
        RuntimeException why = one.lastFailure;
        giveUp(one);
        if (queue.mayBeApplied(one)) {
            return new OutcomeUnknownException(
                    "The operation timed out; it may have been applied, or may still be applied. name="
                            + queue.name().value() + " operation=" + one.id(),
                    why);
        }
        return why instanceof BackendUnavailableException
                ? why
                : new LockTimeoutException(seen, isWorking() ? "worker=this process" : "");
    }

    /** Returns the lock as this client last saw it. May query the backend. */
    LockInfo seen() {
        WorkClaim present = claim;
        return present == null ? emptyLock() : present.seen();
    }

    /** Like {@link #seen}, but empty during this client's own turn. */
    LockInfo others() {
        return isWorking() ? emptyLock() : seen();
    }

    private LockInfo emptyLock() {
        return new LockInfo(queue.name(), 0, List.of(), List.of(), Optional.empty(), false, false);
    }

    boolean isWorking() {
        return turn != null;
    }

    void giveUp(Submission one) {
        queue.giveUp(one);
        withdrawIfUnused();
    }

    /** A claim keeps its place for later operations, and is withdrawn once no caller waits. */
    private void withdrawIfUnused() {
        WorkClaim present = claim;
        if (present != null && queue.isEmpty() && !present.outcome().isDone()) {
            present.withdraw();
        }
    }
}

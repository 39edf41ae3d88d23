package io.locker.merging;

import io.locker.api.BackendUnavailableException;
import io.locker.api.LockException;
import io.locker.api.Loss;
import io.locker.api.OperationId;
import io.locker.internal.payload.SharedResult;
import io.locker.internal.work.WatchedHold;
import io.locker.merging.WorkClaimSender.Turn;
import io.locker.merging.WorkFormat.Numbered;
import io.locker.merging.WorkFormat.Parcel;
import io.locker.spi.TimeSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * One turn: does the work of this client and of all that wait, and tells each what came of it.
 *
 * <p>What a worker did counts only if the hold is still valid when it has returned. Else nobody is told anything: the
 * claims of others wait on for the next holder, and the operations of this client come again.
 *
 * <p>A failure of this client's own operation is reported only after the backend has confirmed the hold, because it may
 * only mean that a guard has refused a lost hold.
 */
final class MergeTurn {
    /** After how many rounds others get their turn, also those who want the lock for something else. */
    private static final int ROUNDS = 32;

    /** A turn that lasts longer than so many rounds is busy enough to send its results on a second thread. */
    private static final int ROUNDS_ON_ONE_THREAD = 2;

    /** After a batch of so many nanoseconds, waiting for the backend costs less than a batch without the others. */
    private static final long SLOW_BATCH = 4_000_000L;

    private final WorkClaimSender claims;
    private final MergeWorkerConfig firstWork;
    private final BatchApplier applier;
    private final Turn turn;
    private final MergeQueue queue;
    private final TurnWorkExchange requests;
    private final TimeSource time;
    /** All that was seen in this turn: what comes in two claims, or is seen again, is done once. */
    private final Map<OperationId, EncodedOperation> seen = new HashMap<>();

    private final Map<String, Long> leastOpen = new HashMap<>();
    private final Set<String> told = new HashSet<>();
    private final Map<Submission, EncodedOperation> own = new LinkedHashMap<>();
    private final Map<String, RemoteWork> others = new LinkedHashMap<>();
    private final Map<EncodedOperation, Submission> notStarted = new HashMap<>();
    private final CompletableFuture<Boolean> released = new CompletableFuture<>();
    private final CompletableFuture<RuntimeException> ended = new CompletableFuture<>();
    private final AtomicBoolean started = new AtomicBoolean();
    private volatile @Nullable Long lastBatchAt;
    private int round;
    private long lastBatchNanos;

    /** What one claim of another client came with. */
    private record RemoteWork(List<EncodedOperation> items, int longestResult, boolean isFlight) {

        boolean isDone() {
            return items.stream().allMatch(EncodedOperation::isSettled);
        }

        String outcomes() {
            String text = WorkFormat.encodeOutcomes(
                    items.stream().map(EncodedOperation::outcome).toList(), longestResult);
            return isFlight ? SharedResult.mark(text) : text;
        }
    }

    MergeTurn(MergeContext context, Turn turn, MergeQueue queue, List<Submission> claimed, WorkerPool.Permit permit) {
        this.turn = turn;
        this.queue = queue;
        claims = context.claims();
        time = claims.threadTime();
        firstWork = claimed.getFirst().work();
        requests = new TurnWorkExchange(turn, context, firstWork.isFlight());
        applier = new BatchApplier(
                context,
                new NestedWaits.Worker(queue.name(), turn.hold()),
                this::onLoss,
                permit::detach,
                () -> runAndEnd(firstWork.isFlight() ? this::shareOutcome : this::tell));
        addOwn(claimed);
    }

    /** Sets until when the turn of a closing client may start batches. */
    void stopBy(long nanos) {
        lastBatchAt = nanos;
    }

    /** Completes when the backend has answered the release. */
    CompletableFuture<Boolean> released() {
        return released;
    }

    /** Completes on the turn's thread, with the failure of the {@linkplain #unanswered unanswered} operations. */
    CompletableFuture<RuntimeException> ended() {
        return ended;
    }

    boolean hasStarted() {
        return started.get();
    }

    private boolean goesOn() {
        return !claims.isClosed() && turn.hold().isValid();
    }

    /** A closing client still applies the operations whose outcome it would otherwise have to report as unknown. */
    private boolean mayStartBatch() {
        Long limit = lastBatchAt;
        return goesOn()
                || (turn.hold().isValid()
                        && (limit == null || claims.time().nanos() - limit < 0)
                        && notStarted.values().stream().anyMatch(queue::mayBeApplied));
    }

    /** Operations of this client that were in this turn, and whose callers were told nothing. */
    List<Submission> unanswered() {
        return new ArrayList<>(own.keySet());
    }

    /** Works until nothing is left or other clients are due. Does nothing if the turn has already started. */
    void run() {
        if (started.compareAndSet(false, true)) {
            runAndEnd(firstWork.isFlight() ? this::computeForAll : () -> merge(firstWork));
        }
    }

    /** Ends a turn that cannot be started. */
    void refuse(RuntimeException why) {
        if (started.compareAndSet(false, true)) {
            end(why);
        }
    }

    private void onLoss(Loss loss) {
        if (!ended.isDone() && turn.isForcedBreak(loss)) {
            firstWork.worker().onBreak(loss.detail());
        }
    }

    private void runAndEnd(Runnable work) {
        String fields = " name=" + queue.name().value();
        RuntimeException why = new BackendUnavailableException(
                "The lock was lost while the client was applying operations." + fields, null);
        try {
            work.run();
            // The release must not overtake results, or the next holder would repeat their work.
            requests.finish();
        } catch (BatchApplier.AbandonedException e) {
            return;
        } catch (RuntimeException | Error e) {
            why = new IllegalStateException("Merging failed unexpectedly." + fields, e);
        }
        Optional.ofNullable(WatchedHold.lossOf(turn.hold())).ifPresent(this::onLoss); // it may have followed the work
        end(why);
    }

    private void merge(MergeWorkerConfig first) {
        MergeWorkerConfig work = first;
        for (round = 0; round < ROUNDS && mayStartBatch(); round++) {
            List<EncodedOperation> due = gather(work);
            work = ofFirstCaller(work);
            if (due.isEmpty() && others.isEmpty() && own.isEmpty()) {
                break;
            }
            serve(due, work);
        }
    }

    /**
     * Gives one outcome to all who have asked by the end of the computation. Nobody gets it before they are all known,
     * so whoever asks after a caller has got it starts a new computation.
     */
    private void computeForAll() {
        EncodedOperation first = own.values().iterator().next();
        if (goesOn() && isToBeDone(first) && start(first)) {
            applier.apply(List.of(first), firstWork);
            shareOutcome();
        }
    }

    private void shareOutcome() {
        EncodedOperation first = own.values().iterator().next();
        if (!turn.hold().isValid()) {
            return;
        }
        gather(firstWork).forEach(one -> one.settle(first.outcome()));
        if (!turn.asksForWaitingWork() && !tellUnlessOthersWait()) {
            gather(firstWork).forEach(one -> one.settle(first.outcome()));
        }
        tell();
    }

    /**
     * Saves a round trip if all who wait are known here. Returns false if nobody was told. After a failed request the
     * results may have arrived, so claims that are not known here start a new computation.
     */
    private boolean tellUnlessOthersWait() {
        Map<String, String> results = resultsOfOthers();
        if (!requests.fitsOneRequest(results)) {
            return !requests.settle(Map.of());
        }
        try {
            if (!turn.settleUnlessOthersWait(results)) {
                return false;
            }
            markTold(results.keySet());
            return true;
        } catch (LockException | IllegalStateException e) {
            return !results.isEmpty() || !requests.settle(Map.of());
        }
    }

    private void end(RuntimeException why) {
        CompletableFuture<?> _ = turn.release().whenComplete((release, failure) -> released.complete(true));
        ended.complete(why);
    }

    /**
     * Returns false for an operation of this client whose caller has left, and may have been told that it is not
     * applied.
     */
    private boolean start(EncodedOperation item) {
        Submission submission = notStarted.remove(item);
        if (submission != null && !queue.mayBeApplied(submission)) {
            item.markNew();
        }
        if (submission == null || queue.markStarted(submission)) {
            return true;
        }
        own.remove(submission);
        item.settle(OperationOutcome.failure("The caller has left."));
        return false;
    }

    /**
     * The worker of an own caller that still waits, if there is one: an earlier caller may have closed what its worker
     * uses.
     */
    private MergeWorkerConfig ofFirstCaller(MergeWorkerConfig otherwise) {
        return own.isEmpty() ? otherwise : own.keySet().iterator().next().work();
    }

    private void serve(List<EncodedOperation> due, MergeWorkerConfig work) {
        int from = 0;
        while (from < due.size() && mayStartBatch()) {
            MergeWorkerConfig present = ofFirstCaller(work);
            int size = Math.min(due.size() - from, present.largestBatch());
            List<EncodedOperation> batch = new ArrayList<>(due.subList(from, from + size));
            from += size;
            long began = time.nanos();
            batch.removeIf(one -> !start(one));
            if (!batch.isEmpty()) {
                applier.apply(batch, present);
            }
            lastBatchNanos = time.nanos() - began;
            tell();
        }
        if (due.isEmpty()) {
            tell();
        }
    }

    /** Takes what this client has gathered and what others wait with, and returns all that is to be done. */
    private List<EncodedOperation> gather(MergeWorkerConfig work) {
        addOwn(queue.takeGathered());
        waiting().forEach((claim, text) -> {
            if (!others.containsKey(claim) && !told.contains(claim)) {
                add(claim, text, work);
            }
        });
        Set<EncodedOperation> all = new LinkedHashSet<>(own.values());
        others.values().forEach(one -> all.addAll(one.items));
        return all.stream().filter(this::isToBeDone).toList();
    }

    /** A copy that was left behind by an earlier claim may come after its operation had its answer. */
    private boolean isToBeDone(EncodedOperation item) {
        item.raiseLeastOpen(leastOpen.getOrDefault(item.id().client(), 0L));
        if (!item.isSettled() && item.id().number() < item.leastOpen()) {
            item.settle(OperationOutcome.failure("The operation has had its answer."));
        }
        return !item.isSettled();
    }

    /** While this client has operations ready, a fast worker does not wait for the backend. */
    private Map<String, String> waiting() {
        long maxWait = lastBatchNanos < SLOW_BATCH ? 0 : lastBatchNanos / 4;
        return own.isEmpty() ? requests.waiting() : requests.waitingWithin(maxWait);
    }

    private void addOwn(List<Submission> submissions) {
        long least = queue.leastOpen();
        for (Submission one : submissions) {
            EncodedOperation item = item(one.id(), one.text(), least, one.work().longestResult());
            own.put(one, item);
            notStarted.put(item, one);
        }
    }

    private EncodedOperation item(OperationId id, String text, long least, int longestResult) {
        leastOpen.merge(id.client(), least, Math::max);
        return seen.computeIfAbsent(id, absent -> new EncodedOperation(id, text, least, longestResult));
    }

    /** Work of another kind or of a later version is left alone: its owner does it in its own turn. */
    private void add(String claim, String text, MergeWorkerConfig work) {
        List<EncodedOperation> items = new ArrayList<>();
        int longestResult;
        try {
            Parcel parcel = WorkFormat.parcel(text);
            if (!parcel.kind().equals(work.kind())) {
                return;
            }
            longestResult = parcel.longestResult();
            for (Numbered one : parcel.operations()) {
                OperationId id = new OperationId(parcel.client(), one.number());
                items.add(item(id, one.text(), parcel.leastOpen(), longestResult));
            }
        } catch (IllegalArgumentException e) {
            return;
        }
        others.put(claim, new RemoteWork(items, longestResult, work.isFlight()));
    }

    /** Tells all whose work is done, if it counts. */
    private void tell() {
        if (!turn.hold().isValid()) {
            return;
        }
        completeOwn(false);
        Map<String, String> results = resultsOfOthers();
        boolean anyFailed = own.values().stream().anyMatch(EncodedOperation::isSettled);
        if (round >= ROUNDS_ON_ONE_THREAD && !anyFailed) {
            requests.settleInBackground(results);
            markTold(results.keySet());
        } else if ((!results.isEmpty() || anyFailed) && requests.settle(results)) {
            markTold(results.keySet());
            completeOwn(true);
        }
    }

    private Map<String, String> resultsOfOthers() {
        Map<String, String> results = new LinkedHashMap<>();
        others.forEach((claim, work) -> {
            if (work.isDone()) {
                results.put(claim, work.outcomes());
            }
        });
        return results;
    }

    private void markTold(Set<String> claims) {
        told.addAll(claims);
        others.keySet().removeAll(claims);
    }

    /**
     * Failures of own operations are told only when the backend has confirmed the hold: a guard may have refused them
     * because it was lost, and then they come again.
     */
    private void completeOwn(boolean isConfirmed) {
        List<Submission> done = own.entrySet().stream()
                .filter(one -> one.getValue().isSettled())
                .filter(one -> isConfirmed || one.getValue().outcome().isResult())
                .map(Map.Entry::getKey)
                .toList();
        for (Submission one : done) {
            EncodedOperation item = own.remove(one);
            if (item != null) {
                notStarted.remove(item);
                queue.complete(one, item.outcome());
            }
        }
    }
}

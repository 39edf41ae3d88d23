package io.locker.merging;

import io.locker.api.LockException;
import io.locker.api.OperationId;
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
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/**
 * One turn: does the work of this client and of all that wait, and tells each what came of it.
 *
 * <p>What a worker did counts only if the hold is still valid when it has returned. Else nobody is told anything: the
 * claims of others wait on for the next holder, and the operations of this client come again.
 */
final class MergeTurn {
    /** After how many rounds others get their turn, also those who want the lock for something else. */
    private static final int ROUNDS = 32;

    /** A turn that lasts longer than so many rounds is busy enough to send its results on a second thread. */
    private static final int ROUNDS_ON_ONE_THREAD = 2;

    /** After a batch of so many nanoseconds, waiting for the backend costs less than a batch without the others. */
    private static final long SLOW_BATCH = 4_000_000L;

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
    private final CompletableFuture<Boolean> over = new CompletableFuture<>();
    private volatile boolean stopped;
    private int round;
    private long lastBatchNanos;

    /** What one claim of another client came with. */
    private record RemoteWork(List<EncodedOperation> items, int longestResult) {

        boolean isDone() {
            return items.stream().allMatch(EncodedOperation::isSettled);
        }

        String outcomes() {
            return WorkFormat.encodeOutcomes(
                    items.stream().map(EncodedOperation::outcome).toList(), longestResult);
        }
    }

    MergeTurn(Turn turn, MergeQueue queue, WorkClaimSender claims) {
        this.turn = turn;
        this.queue = queue;
        requests = new TurnWorkExchange(turn, claims);
        time = claims.threadTime();
    }

    /** Lets it end after the present batch. */
    void stop() {
        stopped = true;
    }

    /** Completes when the backend has taken the hold back. */
    CompletableFuture<Boolean> over() {
        return over;
    }

    private boolean goesOn() {
        return !stopped && turn.hold().isValid();
    }

    /** Operations of this client that were in this turn, and whose callers were told nothing. */
    List<Submission> unanswered() {
        return new ArrayList<>(own.keySet());
    }

    /** Works until nothing is left or others are to have their turn. */
    void run(List<Submission> claimed) {
        MergeWorkerConfig work = claimed.get(0).work();
        try {
            addOwn(claimed);
            if (work.isFlight()) {
                computeForAll(work);
            } else {
                merge(work);
            }
        } finally {
            end();
        }
    }

    private void merge(MergeWorkerConfig first) {
        MergeWorkerConfig work = first;
        for (round = 0; round < ROUNDS && goesOn(); round++) {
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
    private void computeForAll(MergeWorkerConfig work) {
        EncodedOperation first = own.values().iterator().next();
        if (!goesOn() || !isToBeDone(first)) {
            return;
        }
        new BatchApplier(turn.hold(), work.worker()).apply(List.of(first));
        if (!turn.hold().isValid()) {
            return;
        }
        gather(work).forEach(one -> one.settle(first.outcome()));
        if (!turn.asksForWaitingWork() && !tellUnlessOthersWait()) {
            gather(work).forEach(one -> one.settle(first.outcome()));
        }
        tell();
    }

    /**
     * Saves a round trip if all who wait are known here. Returns false if nobody was told. After a failed request the
     * results may have arrived, so claims that are not known here start a new computation.
     */
    private boolean tellUnlessOthersWait() {
        Map<String, String> results = resultsOfOthers();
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

    /** The release must not overtake results that are on their way, or the next holder would repeat their work. */
    private void end() {
        try {
            requests.finish();
        } finally {
            CompletableFuture<?> unused = turn.release().whenComplete((release, failure) -> over.complete(true));
        }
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
        while (from < due.size() && goesOn()) {
            MergeWorkerConfig present = ofFirstCaller(work);
            int size = Math.min(due.size() - from, present.largestBatch());
            List<EncodedOperation> batch = new ArrayList<>(due.subList(from, from + size));
            from += size;
            long began = time.nanos();
            new BatchApplier(turn.hold(), present.worker()).apply(batch);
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
            own.put(one, item(one.id(), one.text(), least, one.work().longestResult()));
        }
    }

    private EncodedOperation item(OperationId id, String text, long least, int longestResult) {
        leastOpen.merge(id.client(), least, Math::max);
        return seen.computeIfAbsent(id, absent -> new EncodedOperation(id, text, least, longestResult));
    }

    /** Work of another kind or of a later version is left alone: its owner does it when his turn comes. */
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
        others.put(claim, new RemoteWork(items, longestResult));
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
                queue.complete(one, item.outcome());
            }
        }
    }
}

package io.locker.merging;

import io.locker.api.BackendUnavailableException;
import io.locker.api.LimitReachedException;
import io.locker.api.LockInfo;
import io.locker.api.LockName;
import io.locker.api.LockTimeoutException;
import io.locker.api.OperationId;
import io.locker.api.OutcomeUnknownException;
import io.locker.merging.WorkClaimSender.ClaimOutcome;
import io.locker.merging.WorkClaimSender.WorkClaim;
import io.locker.merging.WorkFormat.Numbered;
import io.locker.merging.WorkFormat.Parcel;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * What this client has submitted on one name. While one claim is under way, later operations are gathered, and go
 * together with the next; or with the turn, if that comes first.
 *
 * <p>One thread at a time goes through {@link #run}: it claims, waits, and works if it has the turn. It ends when
 * nothing is left.
 */
final class MergeQueue {
    private static final long FIRST_PAUSE = 50_000_000L;
    private static final int MOST_DOUBLINGS = 4;

    private final WorkClaimSender claims;
    private final LockName name;
    private final String client;
    private final AtomicLong numbers;
    private final BatchLinger linger;

    private final ReentrantLock guard = new ReentrantLock();
    private final Deque<Submission> gathered = new ArrayDeque<>();
    /** All that somebody waits for, by number. */
    private final NavigableMap<Long, Submission> open = new TreeMap<>();

    private @Nullable WorkClaim current;
    private volatile @Nullable MergeTurn turn;
    private volatile @Nullable Thread workerThread;
    private boolean running;
    private boolean dropped;
    private int failures;
    private long failingSince;

    /**
     * Makes an empty queue.
     *
     * @param client the name of the client in its operations
     * @param numbers the number that the client gave last; it has one row of numbers for all names
     */
    MergeQueue(WorkClaimSender claims, LockName name, String client, AtomicLong numbers) {
        this.claims = claims;
        this.name = name;
        this.client = client;
        this.numbers = numbers;
        linger = new BatchLinger(claims.threadTime());
    }

    /** Takes an operation, and gives it its number; null if this queue is not in use any more. */
    @Nullable
    Submission add(String text, MergeWorkerConfig work, boolean hasLimit) {
        guard.lock();
        try {
            if (dropped) {
                return null;
            }
            if (open.size() >= work.mostWaiting()) {
                throw new LimitReachedException("Too many operations of this client wait. name=" + name.value()
                        + " waiting=" + open.size() + " limit=" + work.mostWaiting());
            }
            OperationId id = new OperationId(client, numbers.incrementAndGet());
            Submission submission = new Submission(id, text, work, hasLimit);
            open.put(id.number(), submission);
            gathered.add(submission);
            linger.submitted();
            return submission;
        } finally {
            guard.unlock();
        }
    }

    /** Says whether somebody has to call {@link #run} now, who is then the only one. */
    boolean begin() {
        guard.lock();
        try {
            boolean begins = !running && !gathered.isEmpty();
            running |= begins;
            return begins;
        } finally {
            guard.unlock();
        }
    }

    /** Takes nothing more if nothing is there; says whether it does not. */
    boolean drop() {
        guard.lock();
        try {
            dropped |= !running && open.isEmpty() && gathered.isEmpty();
            return dropped;
        } finally {
            guard.unlock();
        }
    }

    /** Claims, waits and works until nothing is left. */
    void run() {
        List<Submission> next = takeForClaim();
        while (!next.isEmpty()) {
            goWith(next);
            next = takeForClaim();
        }
    }

    private void goWith(List<Submission> next) {
        MergeWorkerConfig work = next.get(0).work();
        WorkClaim claim;
        try {
            // A holder that merges sees new claims whenever it sends results. One that computes must be woken.
            claim = claims.claim(name, WorkFormat.encode(parcel(next)), work.purpose(), work.isFlight());
        } catch (RuntimeException e) {
            tryAgain(next, e, false);
            return;
        }
        watch(claim);
        ClaimOutcome outcome = claims.join(claim.outcome());
        if (outcome instanceof ClaimOutcome.Granted granted) {
            failures = 0;
            work(new MergeTurn(granted.turn(), this, claims), next);
        } else if (outcome instanceof ClaimOutcome.Settled settled) {
            failures = 0;
            take(next, settled.result());
        } else if (outcome instanceof ClaimOutcome.Failed failed) {
            tryAgain(next, failed.why(), failed.wasKnown());
        }
    }

    /** Ends the turn that this client may have, after the present batch. */
    void endTurn() {
        MergeTurn present = turn;
        if (present != null) {
            present.stop();
        }
    }

    /** Completes when the hold of the last turn is given back. */
    CompletableFuture<?> turnOver() {
        MergeTurn present = turn;
        return present == null ? CompletableFuture.completedFuture(true) : present.over();
    }

    /** Whether the calling thread is the one that has the turn. */
    boolean isCalledByWorker() {
        return Thread.currentThread().equals(workerThread);
    }

    private void work(MergeTurn turn, List<Submission> claimed) {
        this.turn = turn;
        RuntimeException why = new OutcomeUnknownException("The turn was lost. name=" + name.value(), null);
        workerThread = Thread.currentThread();
        try {
            turn.run(claimed);
        } catch (RuntimeException | Error e) {
            why = new IllegalStateException("Merging failed in a way that it should not. name=" + name.value(), e);
        } finally {
            workerThread = null;
        }
        if (!turn.unanswered().isEmpty()) {
            tryAgain(turn.unanswered(), why, true);
        }
    }

    private Parcel parcel(List<Submission> operations) {
        Submission first = operations.get(0);
        List<Numbered> numbered = operations.stream()
                .map(one -> new Numbered(one.id().number(), one.text()))
                .toList();
        return new Parcel(first.work().kind(), client, leastOpen(), first.work().longestResult(), numbered);
    }

    /** The least number that somebody waits for; all that come later have greater ones. */
    long leastOpen() {
        guard.lock();
        try {
            return open.isEmpty() ? numbers.get() + 1 : open.firstKey();
        } finally {
            guard.unlock();
        }
    }

    /** What goes with the next claim: as much as fits, there and back. If there is nothing, the run ends. */
    private List<Submission> takeForClaim() {
        linger.await();
        guard.lock();
        try {
            current = null;
            List<Submission> taken = new ArrayList<>();
            long there = 200;
            long back = 0;
            while (!gathered.isEmpty()) {
                Submission next = gathered.element();
                there += next.text().length() + WorkFormat.OVERHEAD;
                back += next.work().longestResult() + WorkFormat.OVERHEAD;
                if (!taken.isEmpty() && (there > WorkFormat.ROOM || back > WorkFormat.ROOM)) {
                    break;
                }
                taken.add(gathered.remove());
            }
            taken.forEach(one -> one.sent = true);
            running = !taken.isEmpty();
            return taken;
        } finally {
            guard.unlock();
        }
    }

    /** What has come since the claim was sent, for a turn that has begun. */
    List<Submission> takeGathered() {
        linger.await();
        guard.lock();
        try {
            List<Submission> taken = new ArrayList<>(gathered);
            gathered.clear();
            taken.forEach(one -> one.sent = true);
            return taken;
        } finally {
            guard.unlock();
        }
    }

    private void watch(WorkClaim claim) {
        guard.lock();
        try {
            current = claim;
        } finally {
            guard.unlock();
        }
        withdrawIfLeft();
    }

    private void take(List<Submission> operations, String result) {
        List<OperationOutcome> outcomes;
        try {
            outcomes = WorkFormat.outcomes(result);
            if (outcomes.size() != operations.size()) {
                throw new IllegalArgumentException("The number of outcomes is wrong. count=" + outcomes.size());
            }
        } catch (IllegalArgumentException e) {
            tryAgain(operations, new OutcomeUnknownException("A holder answered what cannot be read.", e), true);
            return;
        }
        for (int i = 0; i < outcomes.size(); i++) {
            complete(operations.get(i), outcomes.get(i));
        }
    }

    void complete(Submission submission, OperationOutcome outcome) {
        forget(submission);
        linger.answered();
        submission.answer().complete(outcome);
    }

    private void forget(Submission submission) {
        guard.lock();
        try {
            open.remove(submission.id().number());
        } finally {
            guard.unlock();
        }
    }

    /** Nobody said what became of these: they come again, with the same ids, for as long as that makes sense. */
    private void tryAgain(List<Submission> operations, RuntimeException why, boolean wasKnown) {
        long now = claims.time().nanos();
        if (wasKnown || failures == 0) {
            failingSince = now;
        }
        List<Submission> again = new ArrayList<>();
        for (Submission one : operations) {
            if (mayTry(one, why, wasKnown, now)) {
                again.add(one);
            } else {
                fail(one, told(one, why));
            }
        }
        putBack(again);
        if (failures > 0 && !again.isEmpty()) {
            pause(FIRST_PAUSE << Math.min(failures, MOST_DOUBLINGS));
        }
        failures++;
    }

    /** Leaves the backend alone for some nanoseconds. */
    private void pause(long nanos) {
        boolean unused = claims.time().await(claims.time().nanos() + nanos, new CompletableFuture<>());
    }

    private boolean mayTry(Submission one, RuntimeException why, boolean wasKnown, long now) {
        boolean mayPass = why instanceof OutcomeUnknownException
                || (why instanceof BackendUnavailableException unavailable && unavailable.mayPass());
        guard.lock();
        try {
            one.maybeApplied |= wasKnown || why instanceof OutcomeUnknownException;
            one.sent = one.maybeApplied;
            one.lastFailure = why;
            boolean isPatient = one.hasLimit()
                    || (one.maybeApplied
                            && now - failingSince < claims.outageLimit().toNanos());
            return mayPass && isPatient && !claims.isClosed();
        } finally {
            guard.unlock();
        }
    }

    private RuntimeException told(Submission one, RuntimeException why) {
        return one.maybeApplied
                ? new OutcomeUnknownException(
                        "The operation may have been applied, or may be later; nobody can say. name=" + name.value()
                                + " operation=" + one.id(),
                        why)
                : why;
    }

    private void putBack(List<Submission> operations) {
        List<Submission> reversed = new ArrayList<>(operations);
        Collections.reverse(reversed);
        guard.lock();
        try {
            reversed.stream().filter(one -> open.containsKey(one.id().number())).forEach(gathered::addFirst);
        } finally {
            guard.unlock();
        }
    }

    private void fail(Submission one, RuntimeException why) {
        forget(one);
        one.answer().completeExceptionally(why);
    }

    /** The time of a caller is over. */
    void expire(Submission submission) {
        LockInfo seen = seen();
        RuntimeException why = lastFailure(submission);
        if (!giveUp(submission)) {
            why = new OutcomeUnknownException(
                    "The operation was not answered in time; it may have been applied, or may be later. name="
                            + name.value() + " operation=" + submission.id(),
                    why);
        }
        submission
                .answer()
                .completeExceptionally(
                        why == null ? new LockTimeoutException(seen, isWorking() ? "worker=this process" : "") : why);
    }

    private @Nullable RuntimeException lastFailure(Submission submission) {
        guard.lock();
        try {
            return submission.lastFailure;
        } finally {
            guard.unlock();
        }
    }

    /** Who was at the lock when this client saw it last. May ask the backend. */
    LockInfo seen() {
        WorkClaim claim = current();
        return claim == null ? nobody() : claim.seen();
    }

    /** The same, but nobody while the worker runs in this client: then nobody is in its way. */
    LockInfo others() {
        return isWorking() ? nobody() : seen();
    }

    private LockInfo nobody() {
        return new LockInfo(name, 0, List.of(), List.of(), Optional.empty());
    }

    /** Whether the worker runs in this client. */
    boolean isWorking() {
        return workerThread != null;
    }

    private @Nullable WorkClaim current() {
        guard.lock();
        try {
            return current;
        } finally {
            guard.unlock();
        }
    }

    /** Nobody waits for an operation any more; true if it has never left this process, and never will. */
    boolean giveUp(Submission submission) {
        boolean neverSent;
        guard.lock();
        try {
            open.remove(submission.id().number());
            gathered.remove(submission);
            neverSent = !submission.sent;
        } finally {
            guard.unlock();
        }
        withdrawIfLeft();
        return neverSent;
    }

    /** A claim keeps its place for those who came later; it is withdrawn when nobody waits any more. */
    private void withdrawIfLeft() {
        WorkClaim claim;
        guard.lock();
        try {
            claim = open.isEmpty() ? current : null;
        } finally {
            guard.unlock();
        }
        if (claim != null) {
            claim.withdraw();
        }
    }
}

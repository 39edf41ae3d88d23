package io.locker.protocol;

import io.locker.api.BackendUnavailableException;
import io.locker.api.LockException;
import io.locker.api.LockName;
import io.locker.api.OutcomeUnknownException;
import io.locker.internal.failure.BackendBugException;
import io.locker.spi.LockRecord;
import io.locker.spi.SwapResult;
import io.locker.statemachine.Claim;
import io.locker.statemachine.ClaimId;
import io.locker.statemachine.UnreadableDataException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The store protocol for one lock in one process, as a state machine without threads, clocks or I/O.
 *
 * <p>The driver submits operations with {@link #want}, gets one store request at a time from {@link #next}, passes its
 * response to {@link #answer}, and collects the results from {@link #updates}. Wake-ups ({@link #wake}) are only hints:
 * if one is lost, the poll at {@link #due} finds the same change.
 *
 * <p>Times are nanoseconds of one monotonic clock. This class is not thread-safe.
 *
 * <p>A swap that adds a claim lists the posted operations that the client has seen, and the store refuses the swap if
 * the inbox contains any others. So no claim overtakes one that was posted earlier. After three refused swaps, the
 * client posts its claim instead.
 */
public final class StoreLockClient {
    /*
     * The protocol is correct because of five rules:
     *
     * 1. A claim is granted only when the stored document says so (DecodedRecord.written). The document with the
     *    inbox applied (DecodedRecord.coming) only predicts the next write.
     * 2. A result that needs no write (busy, not found) must come from a request sent after the operation began.
     * 3. After an unknown outcome, the client reads the record before it writes again, and polls it for a while: a
     *    delayed request may still add a claim that the client has given up. The client withdraws such orphaned
     *    claims of its own sessions whenever it sees them (StoreLockClaims.withdrawOrphans).
     * 4. A client that sees that the next write would grant the lock makes that write, even for another client.
     * 5. The client reads the record before it asks which sessions are dead. The store refuses the write that removes
     *    their claims if the record has changed since.
     *
     * This class applies the rules, in chooseRequest and applyResponse. Its parts keep the state, and each of them
     * states its invariant.
     */

    /** The delay before a result that was read is withdrawn, so that its owner's next work can share the request. */
    private static final long CLEANUP_DELAY = 10_000_000L;

    private final LockName name;
    private final StoreLockSettings settings;

    // What the callers want, and what they are told.
    private final StoreLockClaims claims;
    private final PendingOperations pendingOperations = new PendingOperations();
    private final List<ClaimUpdate> updates = new ArrayList<>(2);

    // What the client knows of the store, and why that may be out of date.
    private final KnownRecord known;
    private final Staleness staleness = new Staleness();

    // What it has asked the store, and when it asks again.
    private final RequestSlot slot;
    private final PollSchedule polls;
    private final DeadSessionCheck deadCheck;

    private Set<String> missedKeepers = Set.of(); // sessions with a kept grant that must still be woken
    private long cleanupAt; // when delayed withdrawals must be sent
    private long idleSince;

    /**
     * Creates a client that has not read the lock yet.
     *
     * @param lingering the minimum hold times of this process's released holds
     * @param floor the tokens that the process has received
     */
    public StoreLockClient(
            LockName name, StoreLockSettings settings, LingerDeadlines lingering, TokenFloor floor, long now) {
        this.name = name;
        this.settings = settings;
        claims = new StoreLockClaims(settings, pendingOperations, lingering, floor, updates);
        known = new KnownRecord(name, settings, now);
        slot = new RequestSlot(now);
        QueueMotion motion = new QueueMotion(settings.pace(), now);
        polls = new PollSchedule(settings, claims.blockerWatch, motion, now);
        deadCheck = new DeadSessionCheck(settings, claims.blockerWatch, motion);
        idleSince = now;
    }

    public LockName name() {
        return name;
    }

    // Operations and events.

    /** Submits an operation. Its results appear in {@link #updates}. */
    public void want(LockOperation operation, long now) {
        idleSince = now;
        polls.onActivity(now);
        if (operation instanceof LockOperation.Withdraw withdraw && withdraw.unlessGranted()) {
            deadCheck.onWaiterTimedOut();
        }
        if (operation instanceof LockOperation.BreakHolds) {
            pendingOperations.add(operation, operation.id());
        } else {
            claims.want(name, operation, now);
        }
    }

    /** Handles a live session's wake-up by scheduling a read, which also finds claims that it has left behind. */
    public void wake(String session, long now) {
        idleSince = now;
        if (!known.endedSessions().contains(session)) {
            claims.addSession(session);
        }
        staleness.onWakeUp();
    }

    /**
     * Handles a wake-up that carries a record, and returns whether it took the record. If not, it schedules a read,
     * unless another wake-up follows.
     */
    public boolean wake(String session, CarriedRecord carried, long now) {
        boolean current = !slot.isInFlight() && !staleness.isChangeSuspected() && knows(session);
        boolean isNew =
                carried.isLaterThan(decoded().record()) || (staleness.awaitsInbox() && carried.addsInboxTo(decoded()));
        boolean accepted = current && isNew && known.acceptCarried(carried, claims.sessions(), now);
        if (!accepted && carried.inbox() == CarriedRecord.Inbox.FOLLOWS) {
            return false;
        }
        wake(session, now);
        if (accepted) {
            staleness.onCarriedRecord(carried.inbox(), now);
            updateClaims(now);
        }
        return accepted;
    }

    /** Returns whether this client tracks a session's claims: the session has used the lock, or was woken for it. */
    public boolean knows(String session) {
        return claims.sessions().contains(session);
    }

    /** Schedules the removal of dead sessions' claims, even if no caller in this process wants the lock. */
    public void removeDeadClaims(long now) {
        idleSince = now;
        deadCheck.requestSweep();
        staleness.suspectChange();
    }

    /**
     * Ends all claims of a dead or abandoned session, whose waiters receive {@code why}. Holds get no update, because
     * their holders watch the session itself.
     */
    public void sessionEnded(String session, LockException why) {
        if (claims.sessions().contains(session)) {
            known.markEnded(session);
        }
        claims.sessionEnded(session, name -> why);
    }

    /**
     * Lets a waiter ask for dead sessions without waiting for its poll, if one of the given sessions holds the lock.
     * Must follow a response that has brought the record (rule 5).
     */
    public void checkHoldersIfAmong(Set<String> suspects) {
        if (!suspects.isEmpty()
                && claims.blockerWatch.anyWaits()
                && claims.blockerWatch.holders(decoded()).stream().anyMatch(suspects::contains)) {
            deadCheck.onSuspectSeen();
        }
    }

    /** Takes a time in microseconds that the store's clock has not passed yet, or 0 if none is known. */
    public void boundStoreTime(long micros, long now) {
        known.boundStoreTime(micros, now);
    }

    // Choosing a request.

    /** Returns the next request; null if one is in flight, the client must wait, or there is nothing to send. */
    public @Nullable BackendRequest next(long now) {
        if (!slot.maySend(now) || (staleness.awaitsInbox() && now - staleness.inboxDueAt() < 0)) {
            return null;
        }
        staleness.stopAwaitingInbox();
        BackendRequest request;
        try {
            request = chooseRequest(now);
        } catch (UnreadableDataException e) {
            slot.clear();
            onFailure(unreadable(e), null, now);
            return null;
        }
        if (request != null) {
            slot.onSent(pendingOperations.beginRequest(), now);
            staleness.onSent(request);
        }
        return request;
    }

    private @Nullable BackendRequest chooseRequest(long now) {
        deadCheck.setPolling(false);
        if (staleness.isOutcomeUnknown()) {
            return new BackendRequest.Read(name); // rule 3
        }
        while (pendingOperations.anyIsUrgent() || (pendingOperations.anyMayWait() && isCleanupDue(now))) {
            BackendRequest request = requestFor(plan(pendingOperations.all(), now), now);
            if (request != null) {
                return request;
            }
        }
        if (callsForWrite()) {
            return write(plan(List.of(), now)); // rule 4
        }
        if (!missedKeepers.isEmpty()) {
            BackendRequest recall = new BackendRequest.Post(name, List.of(), missedKeepers);
            missedKeepers = Set.of();
            return recall;
        }
        if (deadCheck.isDue()) {
            Set<String> suspects = deadCheck.begin(known, now);
            if (!suspects.isEmpty()) {
                return new BackendRequest.FindDeadSessions(suspects); // rule 5
            }
        }
        boolean isPoll = polls.isDue(now);
        deadCheck.setPolling(isPoll);
        return isPoll || staleness.isChangeSuspected() || claims.needsLastRead() ? new BackendRequest.Read(name) : null;
    }

    /** Returns the request that a plan needs; null if the client has made progress without one. */
    private @Nullable BackendRequest requestFor(PlannedWrite planned, long now) {
        PendingOperation.RequiredStep need = planned.need();
        if (need == PendingOperation.RequiredStep.WRITE) {
            return write(planned);
        }
        if (need == PendingOperation.RequiredStep.POST) {
            slot.setPlan(planned);
            return new BackendRequest.Post(name, planned.requests(), planned.holdersToWake(claims.sessions()));
        }
        if (pendingOperations.any(pending -> !known.wasRequestedAfter(pending))) {
            return new BackendRequest.Read(name); // rule 2
        }
        if (planned.needsDeadSessionCheck()) {
            Set<String> suspects = claims.blockerWatch.others(decoded(), known.deadSessions());
            if (suspects.stream().anyMatch(known.endedSessions()::contains)) {
                known.markDead(known.endedSessions());
                return null;
            }
            if (!suspects.isEmpty()) {
                return new BackendRequest.FindDeadSessions(suspects);
            }
            pendingOperations.forEach(pending -> pending.deadSessionsChecked = true);
        }
        finish(planned, PendingOperation.RequiredStep.NOTHING);
        updateClaims(now);
        return null;
    }

    private PlannedWrite plan(List<PendingOperation> operations, long now) {
        return new PlannedWrite(decoded(), operations, settings, known.latestStoreTime(now));
    }

    private boolean isCleanupDue(long now) {
        return now - cleanupAt >= 0 || callsForWrite();
    }

    private boolean callsForWrite() {
        return decoded().callsForWrite(settings.longestInbox()) || claims.blockerWatch.awaitsNumber(decoded());
    }

    private BackendRequest write(PlannedWrite planned) {
        slot.setPlan(planned);
        return new BackendRequest.Write(planned.swap(claims.sessions()), planned.asUncontendedRelease());
    }

    /** Completes the planned operations that required no more than the given step. */
    private void finish(PlannedWrite planned, PendingOperation.RequiredStep maxStep) {
        for (PlannedWrite.PlannedOperation step : planned.answered(maxStep)) {
            if (pendingOperations.remove(step.pending)) {
                claims.finish(step.pending, step.reply);
            }
        }
    }

    // Handling a response.

    /** Handles the response to the request that {@link #next} returned. */
    public void answer(BackendResponse response, long now) {
        if (!slot.isInFlight()) {
            throw new IllegalStateException("A response arrived, but no request is in flight. name=" + name.value());
        }
        PlannedWrite planned = slot.clear();
        pendingOperations.endRequest();
        if (response instanceof BackendResponse.Failed failed) {
            onFailure(failed.why(), planned, now);
            return;
        }
        slot.onSuccess();
        try {
            applyResponse(response, planned, now);
        } catch (UnreadableDataException e) {
            onFailure(unreadable(e), planned, now);
        }
    }

    private void applyResponse(BackendResponse response, @Nullable PlannedWrite planned, long now) {
        if (response instanceof BackendResponse.CurrentRecord current) {
            applyRecord(current.record(), planned, PendingOperation.RequiredStep.POST, now);
        } else if (response instanceof BackendResponse.Written written) {
            SwapResult swap = written.result();
            applyRecord(swap.record(), planned, swap.applied() ? PendingOperation.RequiredStep.WRITE : null, now);
        } else {
            switch (response) {
                case BackendResponse.DeadSessions found -> {
                    known.markDead(found.dead());
                    deadCheck.onAnswered(slot.sentAt());
                    pendingOperations.forEach(pending -> pending.deadSessionsChecked = true);
                }
                case BackendResponse.CurrentRecord _,
                        BackendResponse.Written _,
                        BackendResponse.Alive _,
                        BackendResponse.Failed _ -> throw new AssertionError(response);
            }
        }
    }

    /** Handles a record. The step is the one that the store has taken for the planned write; null if it has refused. */
    private void applyRecord(
            LockRecord record,
            @Nullable PlannedWrite planned,
            PendingOperation.@Nullable RequiredStep taken,
            long now) {
        acceptRecord(record, planned);
        if (planned != null) {
            planned.markAnswered();
            Set<String> missed = planned.missedKeepers(decoded(), claims.sessions());
            missedKeepers = missed.isEmpty() ? missedKeepers : missed;
            if (taken != null) {
                finish(planned, taken);
            } else {
                planned.wasRefused();
            }
        }
        updateClaims(now);
        deadCheck.onRecordReceived(now);
    }

    private void updateClaims(long now) {
        boolean hadDelayed = pendingOperations.anyMayWait();
        claims.compare(decoded(), now);
        cleanupAt = hadDelayed ? cleanupAt : now + CLEANUP_DELAY;
        claims.resolveTimedOutClaims(null);
        polls.reschedule(decoded(), slot.sentAt(), now);
    }

    private void acceptRecord(LockRecord record, @Nullable PlannedWrite planned) {
        staleness.onRecordReceived();
        DecodedRecord before = decoded();
        known.acceptResponse(record, slot, planned);
        if (!decoded().hasHoldersOf(before)) {
            polls.onActivity(slot.sentAt());
        }
    }

    private void onFailure(LockException why, @Nullable PlannedWrite planned, long now) {
        slot.onFailure(now);
        staleness.suspectChange();
        if (planned != null) {
            planned.markAnswered();
            claims.onRequestFailed();
        }
        if (why instanceof OutcomeUnknownException) {
            staleness.onUnknownOutcome();
            polls.onUnknownOutcome(now);
            if (planned != null) {
                planned.answered(PendingOperation.RequiredStep.WRITE)
                        .forEach(PlannedWrite.PlannedOperation::markMaybeDone);
            }
        }
        claims.resolveTimedOutClaims(why);
        if (slot.consecutiveFailures() >= settings.maxFailures() || BackendBugException.isCauseOf(why)) {
            claims.giveUp(why);
        }
    }

    private BackendUnavailableException unreadable(UnreadableDataException e) {
        return BackendUnavailableException.lasting(
                "The store holds data that this version cannot read as a lock. name=" + name.value() + " why="
                        + e.getMessage(),
                e);
    }

    // The driver's timer, and other queries.

    /** Returns when to call {@link #next} again if nothing else happens; far ahead while a request is in flight. */
    public long due(long now) {
        if (slot.isInFlight()) {
            return now + settings.pace().holding();
        }
        if (hasUrgentRequest()) {
            return staleness.awaitsInbox() ? staleness.inboxDueAt() : slot.backoffEnd();
        }
        if (pendingOperations.anyMayWait()) {
            return cleanupAt - slot.backoffEnd() > 0 ? cleanupAt : slot.backoffEnd();
        }
        return polls.isActive(now) ? polls.dueAt() : idleSince + settings.pace().keep();
    }

    private boolean hasUrgentRequest() {
        return pendingOperations.anyIsUrgent()
                || staleness.isStale()
                || deadCheck.isDue()
                || claims.needsLastRead()
                || !missedKeepers.isEmpty()
                || callsForWrite();
    }

    /** Returns whether the next request is only a periodic poll, and not one for the end of a minimum hold time. */
    public boolean isOnlyPollDue(long now) {
        if (slot.isInFlight() || !polls.isDue(now) || !pendingOperations.isEmpty()) {
            return false;
        }
        long change = decoded().nextChange();
        return !hasUrgentRequest() && (change == 0 || change > known.storeTime(now));
    }

    /** Returns the sessions whose death would let a waiting claim advance. */
    public Set<String> blockers() {
        return claims.blockerWatch.anyWaits()
                ? claims.blockerWatch.sessionsAhead(decoded(), known.deadSessions())
                : Set.of();
    }

    /** Skips the due poll if a batched read, sent at {@code sentAt}, shows no change. Returns whether it did. */
    public boolean skipPollIfUnchanged(LockRecord record, long sentAt, long now) {
        if (!isOnlyPollDue(now) || !known.acceptIfUnchanged(record, sentAt)) {
            return false;
        }
        updateClaims(now);
        return true;
    }

    /** Sends delayed requests at once, because no further operations will follow. */
    public void stopDelaying() {
        pendingOperations.stopDelaying();
        staleness.stopAwaitingInbox();
    }

    /** Returns whether this client has a claim or a request to make, or expects a delayed request to take effect. */
    public boolean hasWork(long now) {
        return slot.isInFlight() || !pendingOperations.isEmpty() || polls.isActive(now) || hasUrgentRequest();
    }

    /** Returns whether the last record may save the next acquire a request. A new client assumes an empty one. */
    public boolean hasRecordWorthKeeping(long now) {
        return !known.isConfirmedEmpty() && now - idleSince < settings.pace().keep();
    }

    /** Returns the updates since the last call, in order. */
    public List<ClaimUpdate> updates() {
        if (updates.isEmpty()) {
            return Collections.emptyList(); // unlike List.of(), it allocates no iterator
        }
        List<ClaimUpdate> result = List.copyOf(updates);
        updates.clear();
        return result;
    }

    /** Returns the last record seen; an absent record before the first response. */
    public DecodedRecord decoded() {
        return known.decoded();
    }

    /**
     * Returns the waiting claims that carry work, as last seen and in queue order, for the holder to apply. Claims
     * whose results are already being sent are omitted.
     */
    public List<Claim> waitingWork() {
        return decoded().coming().waitingWork().stream()
                .filter(claim -> !pendingOperations.any(pending -> pending.settles(claim.id())))
                .toList();
    }

    /** Returns the store's ids of the claims of this process that hold the lock, for checks in tests. */
    public Set<ClaimId> held() {
        return claims.blockerWatch.held();
    }
}

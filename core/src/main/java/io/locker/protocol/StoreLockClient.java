package io.locker.protocol;

import io.locker.api.BackendUnavailableException;
import io.locker.api.LockException;
import io.locker.api.LockName;
import io.locker.api.OutcomeUnknownException;
import io.locker.internal.failure.BackendBugException;
import io.locker.internal.failure.Backoff;
import io.locker.spi.LockRecord;
import io.locker.spi.SwapResult;
import io.locker.statemachine.Claim;
import io.locker.statemachine.ClaimId;
import io.locker.statemachine.LockState;
import io.locker.statemachine.UnreadableDataException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The store protocol for one lock in one process, as a state machine without threads, clocks or I/O.
 *
 * <p>The driver submits operations with {@link #want}, gets one store request at a time from {@link #next}, passes its
 * response to {@link #answer}, and collects the results from {@link #updates}. Wake-ups ({@link #wake}) are only hints:
 * if one is lost, the poll at {@link #due} finds the same change.
 *
 * <p>Times are nanoseconds of one monotonic clock. This class is not thread-safe.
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
     */
    private static final Backoff BACKOFF = Backoff.ofMillis(40, 1_000);

    /** The delay before a result that was read is withdrawn, so that its owner's next work can share the request. */
    private static final long CLEANUP_DELAY = 10_000_000L;

    /** How long requests wait for the wake-up that carries an inbox, which may be lost. */
    private static final long INBOX_TIMEOUT = 1_000_000_000L;

    private final LockName name;
    private final StoreLockSettings settings;
    private final StoreLockClaims claims;
    private final QueueMotion motion;
    private final PendingOperations pendingOperations = new PendingOperations();
    private final List<ClaimUpdate> updates = new ArrayList<>(2);
    private final Set<String> dead = new TreeSet<>();

    /** This client's ended sessions that may have left claims. The store may consider them alive a little longer. */
    private final Set<String> ended = new TreeSet<>();

    private DecodedRecord decoded;
    /** The numbers of the last request sent, and of the last one whose response contained the record. */
    private long lastRequest;

    private long lastRecordRequest;
    /** The times at which those two requests were sent. */
    private long lastRequestAt;

    private long lastRecordRequestAt;

    /** A time that the store's clock had not passed at {@link #latestTimeAt}; 0 if the store does not measure it. */
    private long latestTime;

    private long latestTimeAt;
    private @Nullable BackendRequest inFlight;
    private @Nullable PlannedWrite plannedWrite; // the plan behind the request in flight

    private Set<String> missedKeepers = Set.of(); // sessions with a kept grant that must still be woken
    private boolean mustRead; // rule 3: the last outcome is unknown
    private boolean woken; // a wake-up or a failure calls for a read
    private boolean awaitsInbox; // until inboxDueAt; a write planned without the inbox could need a second one
    private long inboxDueAt;
    private boolean polling; // the current request is a periodic poll
    private boolean checkDeadNext; // rule 5: the record was read, so dead sessions may be checked
    private boolean sweeping; // check all other sessions, not only the blockers
    private boolean owesCheck; // a waiter timed out before its first poll; if all do, a dead holder would stay
    private int failures;
    private long resumeAt; // the end of the back-off after a failure
    private long nextPollAt;
    private long auditUntil; // rule 3: poll until then, even without claims
    private long idleSince;
    private long quietSince; // the last operation, or the last change of holders
    private long cleanupAt; // when delayed withdrawals must be sent

    /**
     * Creates a client that has not read the lock yet.
     *
     * @param name the lock
     * @param settings the limits and polling intervals
     * @param lingering the minimum hold times of this process's released holds
     * @param floor the tokens that the process has received
     */
    public StoreLockClient(
            LockName name, StoreLockSettings settings, LingerDeadlines lingering, TokenFloor floor, long now) {
        this.name = name;
        this.settings = settings;
        decoded = DecodedRecord.of(name, LockRecord.ABSENT, Set.of(), settings.limits());
        claims = new StoreLockClaims(settings, pendingOperations, lingering, floor, updates);
        motion = new QueueMotion(settings.pace(), now);
        lastRecordRequestAt = now;
        resumeAt = now;
        nextPollAt = now + settings.pace().holding();
        auditUntil = now;
        idleSince = now;
        quietSince = now;
    }

    public LockName name() {
        return name;
    }

    /** Submits an operation. Its results appear in {@link #updates}. */
    public void want(LockOperation operation, long now) {
        idleSince = now;
        quietSince = now;
        if (operation instanceof LockOperation.Withdraw withdraw && withdraw.unlessGranted()) {
            owesCheck |= motion.waitsUnchecked();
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
        if (!ended.contains(session)) {
            claims.addSession(session);
        }
        woken = true;
        awaitsInbox = false;
    }

    /**
     * Handles a wake-up that carries a record, and returns whether it took the record. If not, it schedules a read,
     * unless another wake-up follows.
     */
    public boolean wake(String session, CarriedRecord carried, long now) {
        boolean current = inFlight == null && !woken && knows(session); // a failure or a gap sets woken
        boolean isNew = carried.isLaterThan(decoded.record()) || (awaitsInbox && carried.addsInboxTo(decoded));
        DecodedRecord next =
                current && isNew ? carried.after(decoded, claims.sessions(), dead, settings.limits()) : null;
        if (next == null && carried.inbox() == CarriedRecord.Inbox.FOLLOWS) {
            return false;
        }
        wake(session, now);
        if (next != null) {
            woken = carried.inbox() == CarriedRecord.Inbox.OMITTED;
            awaitsInbox = carried.inbox() == CarriedRecord.Inbox.FOLLOWS;
            inboxDueAt = now + INBOX_TIMEOUT;
            lastRecordRequestAt = carried.earliestTime(decoded.record(), lastRecordRequestAt, now);
            decoded = next; // no response, so it does not satisfy rule 2
            compare(now);
        }
        return next != null;
    }

    /** Returns whether this client tracks a session's claims: the session has used the lock, or was woken for it. */
    public boolean knows(String session) {
        return claims.sessions().contains(session);
    }

    /** Schedules the removal of dead sessions' claims, even if no caller in this process wants the lock. */
    public void removeDeadClaims(long now) {
        idleSince = now;
        sweeping = true;
        woken = true;
    }

    /**
     * Ends all claims of a session. Holds get no update, because their holders watch the session itself.
     *
     * @param session the session, which is dead or abandoned
     * @param why the exception that its waiters receive
     */
    public void sessionEnded(String session, LockException why) {
        if (claims.sessions().contains(session)) {
            ended.add(session);
        }
        claims.sessionEnded(session, name -> why);
    }

    /**
     * Returns the next request to send to the store.
     *
     * @return the request; null if one is in flight, the client must wait, or there is nothing to send
     */
    public @Nullable BackendRequest next(long now) {
        if (inFlight != null || now - resumeAt < 0 || (awaitsInbox && now - inboxDueAt < 0)) {
            return null;
        }
        stopAwaitingInbox();
        try {
            inFlight = chooseRequest(now);
        } catch (UnreadableDataException e) {
            plannedWrite = null;
            onFailure(unreadable(e), null, now);
        }
        if (inFlight != null) {
            lastRequest = pendingOperations.asks();
            lastRequestAt = now;
            woken = woken && inFlight instanceof BackendRequest.FindDeadSessions;
            if (plannedWrite != null) {
                plannedWrite.markSent();
            }
        }
        return inFlight;
    }

    private void stopAwaitingInbox() {
        woken |= awaitsInbox;
        awaitsInbox = false;
    }

    private @Nullable BackendRequest chooseRequest(long now) {
        polling = false;
        if (mustRead) {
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
        if (checkDeadNext) {
            checkDeadNext = false;
            Set<String> suspects = suspects(now);
            owesCheck = false;
            sweeping = false;
            if (!suspects.isEmpty()) {
                return new BackendRequest.FindDeadSessions(suspects); // rule 5
            }
        }
        polling = now - nextPollAt >= 0 && needsPolling(now);
        return polling || woken || claims.needsLastRead() ? new BackendRequest.Read(name) : null;
    }

    private Set<String> suspects(long now) {
        if (sweeping) {
            return claims.blockerWatch.others(decoded, dead);
        }
        boolean moves = settings.profile().hasConflictingPosts() && motion.isMoving(now);
        return moves || !claims.blockerWatch.anyWaits()
                ? claims.blockerWatch.holders(decoded)
                : claims.blockerWatch.inTheWay(decoded, dead);
    }

    private @Nullable BackendRequest requestFor(PlannedWrite planned, long now) {
        PendingOperation.RequiredStep need = planned.need();
        if (need == PendingOperation.RequiredStep.WRITE) {
            return write(planned);
        }
        if (need == PendingOperation.RequiredStep.POST) {
            plannedWrite = planned;
            return new BackendRequest.Post(name, planned.requests(), planned.holdersToWake(claims.sessions()));
        }
        if (pendingOperations.any(pending -> lastRecordRequest <= pending.lastRequestBefore)) {
            return new BackendRequest.Read(name); // rule 2
        }
        if (planned.needsDeadSessionCheck()) {
            Set<String> suspects = claims.blockerWatch.others(decoded, dead);
            if (suspects.stream().anyMatch(ended::contains)) {
                dropDead(ended);
                return null;
            }
            if (!suspects.isEmpty()) {
                return new BackendRequest.FindDeadSessions(suspects);
            }
            pendingOperations.forEach(pending -> pending.deadSessionsChecked = true);
        }
        finish(planned, PendingOperation.RequiredStep.NOTHING);
        compare(now);
        return null;
    }

    private PlannedWrite plan(List<PendingOperation> operations, long now) {
        long uncertainty = settings.profile().clockUncertainty().toNanos() / 1_000;
        long latest = latestTime == 0
                ? storeTime(now) + uncertainty
                : Math.max(decoded.record().now(), latestTime + (now - latestTimeAt) / 1_000);
        return new PlannedWrite(decoded, operations, settings, latest);
    }

    /** Takes a time in microseconds that the store's clock has not passed yet, or 0 if none is known. */
    public void boundStoreTime(long micros, long now) {
        latestTime = micros;
        latestTimeAt = now;
    }

    /** Estimates the store's clock, which has advanced since the record was read. */
    private long storeTime(long now) {
        return decoded.record().now() + (now - lastRecordRequestAt) / 1_000;
    }

    private boolean isCleanupDue(long now) {
        return now - cleanupAt >= 0 || callsForWrite();
    }

    private boolean callsForWrite() {
        return decoded.callsForWrite(settings.longestInbox()) || claims.blockerWatch.awaitsNumber(decoded);
    }

    private BackendRequest write(PlannedWrite planned) {
        plannedWrite = planned;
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

    /** Handles the response to the request that {@link #next} returned. */
    public void answer(BackendResponse response, long now) {
        if (inFlight == null) {
            throw new IllegalStateException("A response arrived, but no request is in flight. name=" + name.value());
        }
        inFlight = null;
        pendingOperations.answered();
        PlannedWrite planned = plannedWrite;
        plannedWrite = null;
        if (response instanceof BackendResponse.Failed failed) {
            onFailure(failed.why(), planned, now);
            return;
        }
        failures = 0;
        try {
            applyResponse(response, planned, now);
        } catch (UnreadableDataException e) {
            onFailure(unreadable(e), planned, now);
        }
    }

    private void applyResponse(BackendResponse response, @Nullable PlannedWrite planned, long now) {
        if (response instanceof BackendResponse.DeadSessions found) {
            dropDead(found.dead());
            motion.checked(lastRequestAt);
            owesCheck = false;
            pendingOperations.forEach(pending -> pending.deadSessionsChecked = true);
            return;
        }
        SwapResult swap = response instanceof BackendResponse.Written answer ? answer.result() : null;
        boolean written = swap != null && swap.applied();
        acceptRecord(swap != null ? swap.record() : ((BackendResponse.CurrentRecord) response).record(), planned);
        if (planned != null) {
            planned.markAnswered();
            Set<String> missed = planned.missedKeepers(decoded, claims.sessions());
            missedKeepers = missed.isEmpty() ? missedKeepers : missed;
            if (written || response instanceof BackendResponse.CurrentRecord) {
                finish(planned, written ? PendingOperation.RequiredStep.WRITE : PendingOperation.RequiredStep.POST);
            } else {
                planned.wasRefused();
            }
        }
        compare(now);
        boolean isDue = polling && (!settings.profile().hasConflictingPosts() || motion.isCheckDue(now));
        isDue |= motion.isCheckOverdue(now);
        checkDeadNext = sweeping || owesCheck || (isDue && claims.blockerWatch.anyWaits());
    }

    private void dropDead(Set<String> sessions) {
        dead.addAll(sessions);
        decoded = decoded.next(decoded.record(), dead, settings.limits());
    }

    private void compare(long now) {
        boolean hadDelayed = pendingOperations.anyMayWait();
        claims.compare(decoded, now);
        cleanupAt = hadDelayed ? cleanupAt : now + CLEANUP_DELAY;
        claims.letHurriedGo(null);
        long quietInterval = settings.profile().quietPollInterval().toNanos();
        long usual = claims.blockerWatch.nextPollDelay(
                decoded, now - auditUntil < 0, now - quietSince, quietInterval, now - lastRequestAt);
        motion.observe(decoded, claims.blockerWatch.firstPosition(), now);
        nextPollAt = now + motion.pollDelay(usual, now);
    }

    private void acceptRecord(LockRecord record, @Nullable PlannedWrite planned) {
        lastRecordRequest = lastRequest;
        lastRecordRequestAt = lastRequestAt;
        mustRead = false;
        DecodedRecord before = decoded;
        LockState own = planned == null ? null : planned.writtenIn(record);
        decoded = own == null
                ? decoded.next(record, dead, settings.limits())
                : DecodedRecord.of(own, record, dead, settings.limits());
        quietSince = decoded.hasHoldersOf(before) ? quietSince : lastRequestAt;
        if (!ended.isEmpty()) {
            ended.retainAll(decoded.coming().sessions());
        }
        if (!dead.isEmpty()) {
            dead.retainAll(decoded.written().sessions());
        }
    }

    private void onFailure(LockException why, @Nullable PlannedWrite planned, long now) {
        failures++;
        woken = true;
        resumeAt = now + BACKOFF.delay(failures);
        if (planned != null) {
            planned.markAnswered();
            claims.onRequestFailed();
        }
        if (why instanceof OutcomeUnknownException) {
            mustRead = true;
            auditUntil = now + settings.pace().audit();
            if (planned != null) {
                planned.answered(PendingOperation.RequiredStep.WRITE)
                        .forEach(PlannedWrite.PlannedOperation::markMaybeDone);
            }
        }
        claims.letHurriedGo(why);
        if (failures >= settings.maxFailures() || BackendBugException.isCauseOf(why)) {
            claims.giveUp(why);
        }
    }

    private BackendUnavailableException unreadable(UnreadableDataException e) {
        return BackendUnavailableException.lasting(
                "The store holds data that this version cannot read as a lock. name=" + name.value() + " why="
                        + e.getMessage(),
                e);
    }

    private boolean needsPolling(long now) {
        return !claims.blockerWatch.isEmpty() || now - auditUntil < 0;
    }

    /**
     * Returns when to call {@link #next} again if nothing else happens.
     *
     * @return the time; arbitrary and far in the future while a request is in flight
     */
    public long due(long now) {
        if (inFlight != null) {
            return now + settings.pace().holding();
        }
        if (hasUrgentRequest()) {
            return awaitsInbox ? inboxDueAt : resumeAt;
        }
        if (pendingOperations.anyMayWait()) {
            return cleanupAt - resumeAt > 0 ? cleanupAt : resumeAt;
        }
        return needsPolling(now) ? nextPollAt : idleSince + settings.pace().keep();
    }

    private boolean hasUrgentRequest() {
        return pendingOperations.anyIsUrgent()
                || mustRead
                || woken
                || awaitsInbox
                || checkDeadNext
                || claims.needsLastRead()
                || !missedKeepers.isEmpty()
                || callsForWrite();
    }

    /** Returns whether the next request is only a periodic poll, and not one for the end of a minimum hold time. */
    public boolean isOnlyPollDue(long now) {
        if (inFlight != null || now - nextPollAt < 0 || !needsPolling(now) || !pendingOperations.isEmpty()) {
            return false;
        }
        long change = decoded.coming().nextChange();
        return !hasUrgentRequest() && (change == 0 || change > storeTime(now));
    }

    /** Returns the sessions whose death would let a waiting claim advance. */
    public Set<String> blockers() {
        return claims.blockerWatch.anyWaits() ? claims.blockerWatch.inTheWay(decoded, dead) : Set.of();
    }

    /** Skips the due poll if a batched read, sent at {@code sentAt}, shows no change. Returns whether it did. */
    public boolean skipPollIfUnchanged(LockRecord record, long sentAt, long now) {
        if (!isOnlyPollDue(now)
                || !decoded.hasDocumentOf(record)
                || !decoded.record().inbox().equals(record.inbox())) {
            return false;
        }
        lastRecordRequestAt = sentAt;
        decoded = decoded.next(record, dead, settings.limits());
        compare(now);
        return true;
    }

    /** Sends delayed requests at once, because no further operations will follow. */
    public void stopDelaying() {
        pendingOperations.stopDelaying();
        stopAwaitingInbox();
    }

    /** Returns whether this client has a claim or a request to make, or expects a delayed request to take effect. */
    public boolean hasWork(long now) {
        return inFlight != null || !pendingOperations.isEmpty() || needsPolling(now) || hasUrgentRequest();
    }

    /** Returns whether this client can be dropped. */
    public boolean isIdle(long now) {
        return !hasWork(now) && !hasRecordWorthKeeping(now);
    }

    /** Returns whether the last record may save the next acquire a request. A new client assumes an empty one. */
    public boolean hasRecordWorthKeeping(long now) {
        boolean sawEmptyRecord = lastRecordRequest != 0 && decoded.record().isEmpty();
        return !sawEmptyRecord && now - idleSince < settings.pace().keep();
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
        return decoded;
    }

    /**
     * Returns the waiting claims that carry work, as last seen, for the holder to apply. Claims whose results are
     * already being sent are omitted.
     *
     * @return the claims in the order of the queue
     */
    public List<Claim> waitingWork() {
        return decoded.coming().waitingWork().stream()
                .filter(claim -> !pendingOperations.any(pending -> pending.settles(claim.id())))
                .toList();
    }

    /** Returns the store's ids of the claims of this process that hold the lock, for checks in tests. */
    public Set<ClaimId> held() {
        return claims.blockerWatch.held();
    }
}

package io.locker.protocol;

import io.locker.api.BackendUnavailableException;
import io.locker.api.LockException;
import io.locker.api.LockMode;
import io.locker.api.LockName;
import io.locker.api.OutcomeUnknownException;
import io.locker.internal.failure.FallenTokens;
import io.locker.protocol.ProcessWideClaim.Phase;
import io.locker.service.ServiceMessage.LockDetails;
import io.locker.statemachine.Claim;
import io.locker.statemachine.ClaimId;
import io.locker.statemachine.LockState;
import io.locker.statemachine.Reply;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The claims of one {@link StoreLockClient}. This class queues their operations for the store, and compares them with
 * each record that the client sees. Only a stored record grants a claim (rule 1); the state machine's reply to a
 * planned write does not.
 */
final class StoreLockClaims extends ProcessClaimCoordinator<StoreLockClaims.StoreClaim> {
    private static final int MAX_RESENDS = 10;

    private final PendingOperations pendingOperations;
    private final LingerDeadlines lingering;
    private final TokenFloor floor;
    private final boolean postsConflict;
    private final Set<String> sessions = new TreeSet<>();
    /** Determines which sessions block these claims, and when to poll. */
    final LockBlockerWatch blockerWatch;

    private @Nullable DecodedRecord seen;
    /** The highest token accepted on this lock. */
    private long highestToken;
    /** The highest token accepted before the current record. The shared grants of one write have equal tokens. */
    private long highestEarlierToken;

    private boolean needsLastRead;

    /** A claim in a store. */
    static final class StoreClaim extends ProcessWideClaim {
        /** The operation that sends the claim to the store; null once it has completed. */
        @Nullable
        PendingOperation acquire;
        /** The swap that withdraws the claim after a timeout, and that a grant overrules; otherwise null. */
        private @Nullable PendingOperation withdrawal;
        /** How many times the claim was sent; more than once if it went missing from the store. */
        private int sent;
        /** The token that its next grant must exceed. */
        private long tokenFloor;
        /** Whether it may have waited in the inbox or the queue. */
        private boolean wasPosted;

        private StoreClaim(LockName name, Claim first, LockOperation.WaitMode waitMode) {
            super(name, first, waitMode);
        }

        /** Returns whether this is a ticket whose number is not final yet. */
        boolean awaitsNumber() {
            return waitMode == LockOperation.WaitMode.TICKET && number == 0 && phase == Phase.WAITING;
        }
    }

    StoreLockClaims(
            StoreLockSettings settings,
            PendingOperations pendingOperations,
            LingerDeadlines lingering,
            TokenFloor floor,
            List<ClaimUpdate> updates) {
        super(settings.limits().lock().waiting(), settings.handOvers(), updates);
        this.pendingOperations = pendingOperations;
        this.lingering = lingering;
        this.floor = floor;
        postsConflict = settings.profile().hasConflictingPosts();
        blockerWatch = new LockBlockerWatch(settings.pace(), index, sessions);
    }

    void addSession(String session) {
        sessions.add(session);
    }

    Set<String> sessions() {
        return sessions;
    }

    // Sending operations to the store.

    @Override
    public StoreClaim newClaim(LockName name, Claim first, LockOperation.WaitMode waitMode) {
        addSession(first.id().session());
        return new StoreClaim(name, first, waitMode);
    }

    @Override
    public void sendAcquire(StoreClaim claim) {
        if (claim.sent++ == 0) {
            claim.tokenFloor = floor.of(claim.name);
        }
        claim.acquire = pendingOperations.add(new LockOperation.Acquire(claim.asked, claim.waitMode), claim.id);
    }

    @Override
    public void send(LockOperation operation, StoreClaim claim, long now) {
        if (operation instanceof LockOperation.Release release && release.lingerMicros() > 0) {
            lingering.add(claim.id, release.lingerMicros(), now);
        }
        pendingOperations.add(operation, claim.id);
    }

    @Override
    public void sendWithdraw(ClaimId owner, StoreClaim claim) {
        PendingOperation withdrawal = pendingOperations.add(new LockOperation.Withdraw(owner), claim.id);
        boolean yieldsToGrant = postsConflict && claim.acceptsLateGrant && !claim.asked.carriesWork();
        withdrawal.isDecisive = yieldsToGrant || claim.asked.carriesWork();
        claim.withdrawal = yieldsToGrant ? withdrawal : null;
    }

    @Override
    public boolean cancelAcquire(StoreClaim claim) {
        PendingOperation acquire = claim.acquire;
        if (acquire == null || acquire.sent) {
            return false;
        }
        pendingOperations.remove(acquire);
        claim.acquire = null;
        return !acquire.maybeDone && claim.sent == 1;
    }

    @Override
    public boolean mayReachBackend(StoreClaim claim) {
        PendingOperation acquire = claim.acquire;
        return acquire == null || acquire.sent || acquire.maybeDone;
    }

    /** Returns whether the claim has had no response yet, or the next response will show its status. */
    @Override
    public boolean isDecidedSoon(StoreClaim claim) {
        PendingOperation acquire = claim.acquire;
        if (claim.phase == Phase.WANTED && acquire != null) {
            acquire.timeIsUp = !acquire.sent;
            return true;
        }
        boolean isDecidedSoon =
                claim.phase == Phase.WAITING && (pendingOperations.isRequestInFlight() || leavesByPost(claim));
        needsLastRead |= isDecidedSoon;
        return isDecidedSoon;
    }

    /**
     * A posted withdrawal also ends a grant whose wake-up is still on its way, so the client reads the record first. A
     * swap would need no read, but the swaps of near waiters could keep a distant holder from releasing.
     */
    private boolean leavesByPost(StoreClaim claim) {
        return !postsConflict && claim.localQueue.isEmpty() && !claim.asked.carriesWork();
    }

    /** Returns whether a timed-out claim stays in the queue until the client has seen another record. */
    boolean needsLastRead() {
        return needsLastRead;
    }

    @Override
    public void discardUnsent(StoreClaim claim) {
        pendingOperations.removeIf(pending -> pending.at.equals(claim.id) && !pending.sent);
    }

    @Override
    public void clear(StoreClaim claim) {
        // Nothing to do: withdrawOrphans removes the claim when a record shows it.
    }

    @Override
    public void cancelUnsentOperations(String session, BiConsumer<LockOperation, ClaimId> taken) {
        sessions.remove(session);
        for (PendingOperation pending : pendingOperations.all()) {
            if (pending.at.session().equals(session) && !(pending.operation instanceof LockOperation.BreakHolds)) {
                pendingOperations.remove(pending);
                taken.accept(pending.operation, pending.at);
            }
        }
    }

    /** A ticket cannot queue again, because its caller already knows its number. */
    @Override
    public @Nullable LockException requeueRefusal(StoreClaim claim) {
        if (claim.waitMode == LockOperation.WaitMode.TICKET && claim.number != 0) {
            return new BackendUnavailableException(
                    "The ticket has lost its place in the queue; take another ticket. " + claim.fields(), null);
        }
        return claim.sent > MAX_RESENDS
                ? new OutcomeUnknownException("The store lost the claim each time it was sent. " + claim.fields(), null)
                : super.requeueRefusal(claim);
    }

    // Reading the store's records.

    private DecodedRecord seen() {
        return Objects.requireNonNull(seen);
    }

    @Override
    public boolean mayBeKept(StoreClaim claim) {
        return seen == null || seen.coming().hasKeptGrant();
    }

    @Override
    public int inFrontOf(StoreClaim claim) {
        return claim.inFront();
    }

    @Override
    public LockDetails lockDetails(StoreClaim claim, long now) {
        return seen().lockDetails();
    }

    @Override
    public boolean isContended(StoreClaim claim, long now) {
        return seen().coming().waiting() > 0;
    }

    /** Handles the state machine's reply to an operation that the store has executed. */
    void finish(PendingOperation pending, Reply reply) {
        StoreClaim claim = at(pending.at);
        LockOperation operation = pending.operation;
        if (operation instanceof LockOperation.BreakHolds breaking) {
            tell(breaking.done(reply instanceof Reply.Done));
        } else if (claim != null) {
            finish(claim, pending, reply);
        }
    }

    private void finish(StoreClaim claim, PendingOperation pending, Reply reply) {
        LockOperation operation = pending.operation;
        if (operation instanceof LockOperation.Acquire) {
            claim.acquire = null;
            claim.wasPosted |= pending.maybePosted || reply instanceof Reply.Queued;
            claim.number = pending.number(reply);
            if (ClaimUpdate.isRefusal(reply)) {
                refused(claim, reply);
            } else if (claim.phase == Phase.WANTED) {
                claim.phase = Phase.WAITING;
            }
        } else if (operation instanceof LockOperation.Release) {
            finishLeaving(claim, pending, reply);
        } else {
            switch (operation) {
                case LockOperation.Withdraw _ -> finishLeaving(claim, pending, reply);
                case LockOperation.Convert _, LockOperation.Attach _, LockOperation.Settle _ ->
                    finishChange(claim, operation, reply);
                case LockOperation.Acquire _, LockOperation.Release _, LockOperation.BreakHolds _ ->
                    throw new AssertionError(operation);
            }
        }
    }

    private void finishLeaving(StoreClaim claim, PendingOperation pending, Reply reply) {
        boolean wasDone = reply instanceof Reply.Unknown && pending.maybeDone;
        onLeaveReply(claim, pending.operation, wasDone ? Reply.RELEASED : reply);
    }

    private void finishChange(StoreClaim claim, LockOperation operation, Reply reply) {
        if (PlannedWrite.isNoRoom(reply)) {
            tell(new ClaimUpdate.Failed(
                    operation.id(), new BackendUnavailableException(PlannedWrite.NO_ROOM.detail(), null)));
        } else if (ClaimUpdate.isRefusal(reply) || reply instanceof Reply.Done) {
            onHoldReply(claim, operation, reply);
        }
    }

    /** Updates every claim from a record, and withdraws orphaned claims. */
    void compare(DecodedRecord decoded, long now) {
        seen = decoded;
        highestEarlierToken = highestToken;
        for (StoreClaim claim : all()) {
            Reply written = decoded.written().standing(claim.id);
            stayIfGranted(claim);
            if (!acceptToken(claim, written)) {
                continue;
            }
            reportUnseenWait(claim, written);
            if (claim.phase == Phase.HELD) {
                onHolderStatus(claim, hasLostUpgrade(claim, written) ? Reply.UNKNOWN : written, now);
            } else if (written instanceof Reply.Settled settled) {
                settled(claim, settled.result());
            } else if (claim.phase == Phase.WANTED) {
                compareWanted(claim, written, now);
            } else if (claim.phase == Phase.WAITING) {
                compareWaiting(claim, written, now);
            }
        }
        withdrawOrphans(decoded.coming(), now);
    }

    /** A store that has lost its last writes may show an upgraded hold in its former mode, and admit readers. */
    private static boolean hasLostUpgrade(StoreClaim claim, Reply written) {
        return claim.converting == null
                && claim.held().claim().demand().isExclusive()
                && written instanceof Reply.Granted granted
                && !granted.grant().claim().demand().isExclusive();
    }

    /**
     * Takes back the withdrawal of a timed-out claim whose turn has come. Otherwise each grant could go to the oldest
     * waiter just as it leaves, and nobody would get the lock. A withdrawal that may still arrive is final.
     */
    private void stayIfGranted(StoreClaim claim) {
        PendingOperation withdrawal = claim.withdrawal;
        if (withdrawal != null
                && claim.acceptsLateGrant
                && !withdrawal.sent
                && !withdrawal.maybeDone
                && hasItsTurn(claim)) {
            pendingOperations.remove(withdrawal);
            claim.withdrawal = null;
            claim.acceptsLateGrant = false;
            claim.phase = Phase.WAITING;
            claim.timeIsUp = true;
        }
    }

    /** Returns whether the document grants a claim, or this client's next write will (rule 4). */
    private boolean hasItsTurn(StoreClaim claim) {
        return seen().coming().standing(claim.id) instanceof Reply.Granted;
    }

    /** The owner of work must learn that its claim has waited, because an earlier holder may have applied the work. */
    private void reportUnseenWait(StoreClaim claim, Reply written) {
        boolean wasPosted = claim.wasPosted || (claim.acquire != null && claim.acquire.maybePosted);
        boolean isNewGrant =
                claim.grant == null && (written instanceof Reply.Granted || written instanceof Reply.Broken);
        if (wasPosted && isNewGrant && claim.position < 0 && claim.asked.carriesWork()) {
            claim.position = 0;
            tell(new ClaimUpdate.Queued(claim.owner.id(), claim.number, 0));
        }
    }

    /** Checks the token of a new grant or an upgrade. If it has not risen, ends the claim and returns false. */
    private boolean acceptToken(StoreClaim claim, Reply written) {
        if (!(written instanceof Reply.Granted granted) || claim.phase == Phase.LEAVING) {
            return true;
        }
        boolean held = claim.phase == Phase.HELD;
        if (held
                && !(claim.converting != null
                        && claim.converting.mode() == LockMode.EXCLUSIVE
                        && claim.mayUpgrade()
                        && granted.grant().claim().demand().isExclusive())) {
            return true;
        }
        long token = granted.grant().token();
        long required = Math.max(claim.tokenFloor, highestEarlierToken);
        if (token > required) {
            floor.raise(claim.name, token);
            highestToken = Math.max(highestToken, token);
            return true;
        }
        if (held) {
            lose(claim, Reply.UNKNOWN);
        } else {
            giveUp(
                    claim,
                    FallenTokens.error(
                            "The store's fencing tokens have decreased, so the client refused the grant; after a"
                                    + " restore, raise its revisions as the backend's documentation describes. "
                                    + claim.fields() + " token=" + token + " earlierToken=" + required,
                            required));
            index.remove(claim);
        }
        return false;
    }

    /**
     * Handles a claim that is yet to be sent, or sent again. Another client may already have granted the first attempt.
     * A claim with work that may have been posted is not sent again, because the work might be done twice.
     */
    private void compareWanted(StoreClaim claim, Reply written, long now) {
        PendingOperation acquire = claim.acquire;
        if (written instanceof Reply.Granted granted) {
            if (acquire != null) {
                claim.number = acquire.number(granted);
                cancelAcquire(claim);
            }
            onWaiterStatus(claim, granted, now);
        } else if (acquire != null
                && acquire.maybePosted
                && claim.asked.carriesWork()
                && seen().coming().standing(claim.id) instanceof Reply.Unknown) {
            onWaiterStatus(claim, Reply.UNKNOWN, now);
        }
    }

    private void compareWaiting(StoreClaim claim, Reply written, long now) {
        if (written instanceof Reply.Granted || written instanceof Reply.Broken) {
            onWaiterStatus(claim, written, now);
            return;
        }
        Reply coming = seen().coming().standing(claim.id);
        switch (coming) {
            case Reply.Queued _ when claim.awaitsNumber() && written instanceof Reply.Unknown -> {}
            case Reply.Queued queued -> {
                claim.number = queued.number();
                if (claim.position != queued.position()) {
                    claim.position = queued.position();
                    tell(new ClaimUpdate.Queued(claim.owner.id(), queued.number(), queued.position()));
                }
            }
            case Reply.Unknown _ -> onWaiterStatus(claim, coming, now);
            case Reply.Granted _,
                    Reply.Busy _,
                    Reply.Refused _,
                    Reply.Released _,
                    Reply.Withdrawn _,
                    Reply.Converted _,
                    Reply.Broken _,
                    Reply.Settled _,
                    Reply.Done _,
                    Reply.Deadlock _ -> {}
        }
    }

    /**
     * Withdraws the claims of this client's sessions that it no longer tracks (rule 3). They are left by delayed
     * requests, by notes that were already read, or by releases that the store has lost.
     */
    private void withdrawOrphans(LockState coming, long now) {
        if (coming.isIdle()) {
            return;
        }
        for (ClaimId id : coming.claims()) {
            if (sessions.contains(id.session()) && at(id) == null && !pendingOperations.concern(id)) {
                Reply standing = coming.standing(id);
                long linger = standing instanceof Reply.Granted ? lingering.microsLeft(id, now) : 0;
                LockOperation end = linger > 0 ? new LockOperation.Release(id, linger) : new LockOperation.Withdraw(id);
                pendingOperations.add(end, id).mayWait = standing instanceof Reply.Settled;
            }
        }
    }

    // Failures.

    /**
     * Handles timed-out claims after a response or a failure. A queued claim leaves the queue, unless its turn has
     * come. A claim that is not queued yet gets one attempt without waiting, or fails at once if the request has
     * failed.
     */
    void resolveTimedOutClaims(@Nullable LockException failure) {
        needsLastRead = false;
        for (StoreClaim claim : all()) {
            PendingOperation acquire = claim.timeIsUp ? claim.acquire : null;
            if (acquire == null) {
                if (claim.timeIsUp && (failure != null || !hasItsTurn(claim))) {
                    leaveIfTimeIsUp(claim);
                }
            } else if (failure != null) {
                detachQueue(claim);
                giveUp(acquire, failure);
            } else {
                acquire.timeIsUp = true;
            }
        }
    }

    /** After a failed request, drops the unsent acquires of claims that are being withdrawn. */
    void onRequestFailed() {
        for (PendingOperation pending : pendingOperations.all()) {
            StoreClaim claim = pending.acquires() ? at(pending.at) : null;
            if (claim != null && claim.phase == Phase.LEAVING) {
                cancelAcquire(claim);
            }
        }
    }

    /**
     * Fails the pending operations after too many consecutive failures, except releases and withdrawals. Whatever may
     * have taken effect is undone once the store is reachable: a claim is withdrawn, an upgrade is reverted.
     */
    void giveUp(LockException why) {
        pendingOperations.all().forEach(pending -> giveUp(pending, why));
    }

    private void giveUp(PendingOperation pending, LockException why) {
        StoreClaim claim = at(pending.at);
        LockOperation operation = pending.operation;
        if (operation.endsClaim() || pending.keepsModeOf(claim)) {
            return;
        }
        if (claim != null && pending.acquires()) {
            giveUp(claim, why);
            index.remove(claim); // if a record shows it later, it is withdrawn as an orphan
            return;
        }
        pendingOperations.remove(pending);
        if (claim != null && !pending.maybeDone) {
            cancelConversion(claim, operation);
        } else if (claim != null && operation.equals(claim.converting) && claim.mayUpgrade()) {
            claim.converting = new LockOperation.Convert(claim.owner.id(), LockMode.UPDATE);
            pendingOperations.add(claim.converting, claim.id);
        }
        tell(new ClaimUpdate.Failed(operation.id(), why));
    }
}

package io.locker.tableclient;

import io.locker.api.FencingToken;
import io.locker.api.LockException;
import io.locker.api.LockName;
import io.locker.api.Loss;
import io.locker.api.OutcomeUnknownException;
import io.locker.protocol.ClaimUpdate;
import io.locker.protocol.LockOperation;
import io.locker.protocol.ProcessClaimCoordinator;
import io.locker.protocol.ProcessWideClaim.Phase;
import io.locker.replica.ParticipantSettings;
import io.locker.service.ServiceMessage.LockDetails;
import io.locker.service.ServiceMessage.LockInspected;
import io.locker.statemachine.Claim;
import io.locker.statemachine.ClaimId;
import io.locker.statemachine.Command;
import io.locker.statemachine.Event;
import io.locker.statemachine.Grant;
import io.locker.statemachine.LockTable;
import io.locker.statemachine.LockView;
import io.locker.statemachine.Reply;
import io.locker.tableclient.PendingRequests.PendingRequest;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Sends numbered requests for this process's claims on all locks of a table, and tracks their status. The table's
 * replies are authoritative. The claims are compared with the table only after the client has joined or reconnected.
 */
final class TableClaims extends ProcessClaimCoordinator<TableClaim> {
    private final PendingRequests requests;
    private final RevisionWatermark tokens = new RevisionWatermark();
    private ClaimStatusSource statusSource;

    TableClaims(ParticipantSettings settings, PendingRequests requests, List<ClaimUpdate> updates) {
        super(settings.limits().lock().waiting(), settings.pace().handOvers(), updates);
        this.requests = requests;
        statusSource = new ClaimStatusSource.TableClaimStatus(new LockTable(0, settings.limits()));
    }

    // Requests to the table.

    @Override
    public TableClaim newClaim(LockName name, Claim first, LockOperation.WaitMode waitMode) {
        return new TableClaim(name, first, waitMode);
    }

    /**
     * Returns whether a claim needs its own place in the table's queue. A claim with an actor does, so that the table
     * can detect its deadlocks.
     */
    @Override
    public boolean needsOwnQueueEntry(Claim claim) {
        return super.needsOwnQueueEntry(claim) || !claim.origin().actor().isEmpty();
    }

    @Override
    public void sendAcquire(TableClaim claim) {
        sendAcquire(claim, claim.waitMode() != LockOperation.WaitMode.TRY);
    }

    private void sendAcquire(TableClaim claim, boolean mayWait) {
        Claim asked = claim.asked();
        claim.floor = tokens.highest();
        claim.acquire = requests.send(
                new LockOperation.Acquire(asked, claim.waitMode()),
                asked.id(),
                request -> new Command.Acquire(request, claim.name(), asked, mayWait));
    }

    @Override
    public void send(LockOperation operation, TableClaim claim, long now) {
        ClaimId at = claim.id();
        switch (operation) {
            case LockOperation.Release release -> {
                long atLeast = release.lingerMicros() == 0 ? 0 : claim.heldMicros(now) + release.lingerMicros();
                requests.send(operation, at, request -> new Command.Release(request, at, atLeast));
            }
            case LockOperation.Convert convert -> {
                claim.floor = claim.mayBeConverted ? claim.floor : tokens.highest();
                boolean mayWait = convert.waitMode() != LockOperation.WaitMode.TRY;
                requests.send(operation, at, request -> new Command.Convert(request, at, convert.mode(), mayWait));
            }
            case LockOperation.Attach attach ->
                requests.send(
                        operation, at, request -> new Command.Attach(request, at, attach.text(), attach.keepMicros()));
            case LockOperation.Settle settle -> {
                Map<ClaimId, String> results = settle.unlessOthersWait() ? Map.of() : settle.results();
                requests.send(operation, at, request -> new Command.Settle(request, at, results));
            }
            case LockOperation.Acquire _, LockOperation.Withdraw _, LockOperation.BreakHolds _ -> {}
        }
    }

    @Override
    public void sendWithdraw(ClaimId owner, TableClaim claim) {
        requests.withdraw(owner, claim.id());
    }

    /**
     * Drops the claim's acquire if it is unsent, and returns whether it did. A sent acquire must be resent until it is
     * answered; otherwise a delayed copy could add the claim again after its withdrawal.
     */
    @Override
    public boolean cancelAcquire(TableClaim claim) {
        PendingRequest acquire = claim.acquire;
        if (acquire == null || acquire.maybeDone) {
            return false;
        }
        requests.drop(acquire);
        return true;
    }

    @Override
    public boolean mayReachBackend(TableClaim claim) {
        PendingRequest acquire = claim.acquire;
        return acquire == null || acquire.maybeDone;
    }

    @Override
    public boolean isDecidedSoon(TableClaim claim) {
        if (claim.acquire == null || claim.phase() != Phase.WANTED) {
            return false;
        }
        if (cancelAcquire(claim)) {
            sendAcquire(claim, false);
        }
        return true;
    }

    @Override
    public void discardUnsent(TableClaim claim) {
        requests.dropAll(claim.id());
    }

    /**
     * Withdraws an ended claim, because the table may have queued it again, or may still store its result or the notice
     * that its hold was broken.
     */
    @Override
    public void clear(TableClaim claim) {
        if (statusSource.mayStand(claim)) {
            requests.withdraw(claim.id(), claim.id());
        }
    }

    @Override
    public void cancelUnsentOperations(String session, BiConsumer<LockOperation, ClaimId> taken) {
        requests.end(session).stream()
                .filter(pending -> !pending.accepted)
                .forEach(pending -> taken.accept(pending.operation, pending.at));
    }

    // The status of claims.

    @Override
    public boolean mayBeKept(TableClaim claim) {
        return statusSource.mayBeKept(claim);
    }

    @Override
    public int inFrontOf(TableClaim claim) {
        return statusSource.position(claim);
    }

    @Override
    public LockDetails lockDetails(TableClaim claim, long now) {
        return statusSource.lockDetails(claim, now);
    }

    @Override
    public boolean isContended(TableClaim claim, long now) {
        return lockDetails(claim, now).waiting() > 0;
    }

    void finish(PendingRequest pending, Reply reply, long now) {
        TableClaim claim = at(pending.at);
        LockOperation operation = pending.operation;
        if (claim == null) {
            if (operation instanceof LockOperation.Acquire) {
                withdrawLatecomer(pending.at, reply);
            }
            return;
        }
        switch (operation) {
            case LockOperation.Acquire _ -> {
                claim.answered(
                        pending,
                        reply,
                        reply instanceof Reply.Queued ? lockDetails(claim, now).now() : 0);
                if (claim.phase() == Phase.WANTED) {
                    acquired(claim, reply, now);
                } else if (claim.phase() == Phase.LEAVING) {
                    claim.cameWhileLeaving = bringsClaim(reply);
                }
            }
            case LockOperation.Withdraw _
            when reply instanceof Reply.Unknown && claim.cameWhileLeaving -> {
                // The withdrawal may have reached the table before the acquire. Send a new one, because the table would
                // answer a resent one with its cached reply.
                claim.cameWhileLeaving = false;
                sendWithdraw(operation.id(), claim);
            }
            case LockOperation.Withdraw _, LockOperation.Release _ -> onLeaveReply(claim, operation, reply);
            case LockOperation.Convert _, LockOperation.Attach _, LockOperation.Settle _, LockOperation.BreakHolds _ ->
                changed(claim, operation, reply, now);
        }
    }

    private void changed(TableClaim claim, LockOperation operation, Reply reply, long now) {
        if (!(reply instanceof Reply.Converted converted && loseIfFallen(claim, converted.grant()))) {
            if (operation instanceof LockOperation.Attach attach && reply instanceof Reply.Done) {
                claim.attached(attach, now);
            }
            boolean heldBack = operation instanceof LockOperation.Settle settle && settle.unlessOthersWait();
            onHoldReply(claim, operation, heldBack && reply instanceof Reply.Done ? Reply.BUSY : reply);
        }
    }

    /**
     * Tells the owner that its hold has ended, because the service has accepted the release. The request stays pending,
     * so that the client resends it until it is answered.
     */
    void releaseAccepted(@Nullable PendingRequest pending, long now) {
        if (pending != null && pending.operation instanceof LockOperation.Release && requests.isOpen(pending)) {
            pending.accepted = true;
            finish(pending, Reply.RELEASED, now);
        }
    }

    private void acquired(TableClaim claim, Reply reply, long now) {
        switch (reply) {
            case Reply.Queued queued -> {
                claim.waits(queued.position(), queued.number());
                tell(new ClaimUpdate.Queued(claim.owner(), queued.number(), queued.position()));
                leaveIfTimeIsUp(claim);
            }
            case Reply.Granted granted -> {
                claim.waits(0, granted.number());
                standsUnlessFallen(claim, reply, now);
            }
            case Reply.Broken _, Reply.Settled _ -> standsUnlessFallen(claim, reply, now);
            case Reply.Busy _,
                    Reply.Refused _,
                    Reply.Released _,
                    Reply.Withdrawn _,
                    Reply.Converted _,
                    Reply.Done _,
                    Reply.Unknown _,
                    Reply.Deadlock _ -> refused(claim, reply);
        }
    }

    void onEvent(Event.ClaimEvent event, long now) {
        TableClaim claim = at(event.claim());
        if (claim == null) {
            withdrawOrphan(event);
            return;
        }
        Phase phase = claim.phase();
        switch (event) {
            case Event.Granted granted
            when phase == Phase.WAITING || phase == Phase.WANTED ->
                standsUnlessFallen(claim, new Reply.Granted(granted.grant()), now);
            case Event.Converted converted -> {
                if (!loseIfFallen(claim, converted.grant())) {
                    converted(claim, converted.grant());
                }
            }
            case Event.Broken broken when phase == Phase.HELD -> lose(claim, broken.note());
            case Event.Contended _ -> contended(claim, now);
            case Event.Settled settled
            when phase != Phase.HELD -> {
                settled(claim, settled.result());
                if (claim.cameWhileLeaving) {
                    clear(claim);
                }
            }
            case Event.Granted _, Event.Broken _, Event.Settled _ -> {}
        }
    }

    /** Withdraws a claim that a resent acquire has added after its owner withdrew it. */
    private void withdrawLatecomer(ClaimId id, Reply reply) {
        if (bringsClaim(reply)) {
            requests.withdraw(id, id);
        }
    }

    private static boolean bringsClaim(Reply reply) {
        return switch (reply) {
            case Reply.Granted _, Reply.Queued _, Reply.Settled _ -> true;
            case Reply.Busy _,
                    Reply.Refused _,
                    Reply.Released _,
                    Reply.Withdrawn _,
                    Reply.Converted _,
                    Reply.Broken _,
                    Reply.Done _,
                    Reply.Unknown _,
                    Reply.Deadlock _ -> false;
        };
    }

    /**
     * Withdraws a claim that this process has already ended. A delayed copy of its acquire can add it again if the log
     * has lost the entry that ended it.
     */
    private void withdrawOrphan(Event.ClaimEvent event) {
        ClaimId id = event.claim();
        boolean leavesSomething = switch (event) {
            case Event.Granted _, Event.Settled _ -> true;
            case Event.Converted _, Event.Broken _, Event.Contended _ -> false;
        };
        if (leavesSomething && requests.sessions().contains(id.session())) {
            requests.withdraw(id, id);
        }
    }

    /** Switches to another source of status, and reconciles the claims of the given sessions with it. */
    void switchSource(ClaimStatusSource next, Set<String> sessions, long now) {
        statusSource = next;
        for (TableClaim claim : all()) {
            if (sessions.contains(claim.id().session())) {
                if (claim.phase() == Phase.WAITING) {
                    standsUnlessFallen(claim, statusSource.standing(claim), now);
                } else if (claim.phase() == Phase.HELD) {
                    compareHeld(claim, statusSource.standing(claim), now);
                }
            }
        }
        withdrawOrphans(sessions);
    }

    /** Compares a hold with the table, which may have granted the claim again after a loss of entries. */
    private void compareHeld(TableClaim claim, Reply standing, long now) {
        boolean isAnother = false;
        if (standing instanceof Reply.Granted granted) {
            if (loseIfFallen(claim, granted.grant())) {
                return;
            }
            converted(claim, granted.grant());
            if (claim.mayBeConverted && !statusSource.mayForget()) {
                claim.convert(granted.grant());
            }
            long revision = granted.grant().token() / FencingToken.STEP;
            isAnother = revision != claim.held().token() / FencingToken.STEP;
        }
        onHolderStatus(claim, isAnother ? Reply.UNKNOWN : standing, now);
    }

    /**
     * Withdraws the claims of these sessions that the table has but this process does not. Such claims reappear if the
     * backend loses a release or withdrawal.
     */
    private void withdrawOrphans(Set<String> sessions) {
        for (ClaimId id : statusSource.claimsOf(sessions)) {
            if (at(id) == null) {
                requests.withdraw(id, id);
            }
        }
    }

    /** Updates a claim's position from an inspection, which may show only the front of the queue. */
    void sees(ClaimId owner, LockInspected looked) {
        TableClaim claim = of(owner);
        if (claim != null) {
            LockView lock = ServiceMessageTranslator.lock(claim.name(), looked);
            int shown = lock.queue().size();
            int behind = Math.max(shown, Math.min(claim.inFront(), looked.waiting() - 1));
            claim.moveTo(lock.position(claim.id()).orElse(shown >= looked.waiting() ? 0 : behind));
        }
    }

    // Detection of tokens that have decreased because the backend lost data.

    RevisionWatermark tokens() {
        return tokens;
    }

    /** Requires the future grant of each waiting claim to exceed every revision that this client has seen so far. */
    void raiseFloors() {
        all().stream().filter(claim -> claim.phase() == Phase.WAITING).forEach(claim -> claim.floor = tokens.highest());
    }

    /**
     * Applies a claim's status, but fails the claim if it was granted with a token that is too low. On a log, the
     * client then raises the token counter itself. On a service an operator must.
     */
    private void standsUnlessFallen(TableClaim claim, Reply standing, long now) {
        if (standing instanceof Reply.Granted granted) {
            long revision = granted.grant().token() / FencingToken.STEP;
            if (revision <= claim.floor) {
                giveUp(claim, tokens.reject(claim.name(), revision));
                return;
            }
            tokens.observe(revision);
        }
        onWaiterStatus(claim, standing, now);
    }

    /** Ends a hold whose upgrade got a token that is too low, and returns whether it did. */
    private boolean loseIfFallen(TableClaim claim, Grant converted) {
        long revision = converted.token() / FencingToken.STEP;
        tokens.observe(revision);
        boolean fallen = claim.phase() == Phase.HELD
                && revision > claim.held().token() / FencingToken.STEP
                && revision <= claim.floor;
        if (fallen) {
            lose(claim, Reply.UNKNOWN);
        }
        return fallen;
    }

    // Failures.

    /**
     * Fails a request that the backend will never accept. For an acquire, the client withdraws the claim and does not
     * resend the request.
     */
    void refuse(PendingRequest pending, LockException why) {
        giveUp(pending, why);
        if (pending.operation instanceof LockOperation.Acquire) {
            requests.drop(pending);
        }
    }

    /** Fails the pending requests after repeated failures of the backend. Queued claims and holds stay. */
    void giveUp(LockException why) {
        requests.all().forEach(pending -> giveUp(pending, why));
    }

    /** Gives up a request that has failed too often. Releases and withdrawals are never given up. */
    void giveUp(PendingRequest pending, LockException why) {
        TableClaim claim = at(pending.at);
        LockOperation operation = pending.operation;
        if (operation.endsClaim()) {
            return;
        }
        if (operation instanceof LockOperation.Acquire) {
            if (claim != null && claim.phase() == Phase.WANTED) {
                giveUp(claim, why);
            }
            return;
        }
        requests.drop(pending);
        if (claim != null) {
            cancelConversion(claim, operation);
            claim.mayBeConverted |= operation instanceof LockOperation.Convert && pending.maybeDone;
            tell(new ClaimUpdate.Failed(operation.id(), told(pending.maybeDone, why)));
        }
    }

    /** Returns the failure to report: the outcome is unknown if an earlier attempt may have been executed. */
    static LockException told(boolean maybeDone, LockException why) {
        return maybeDone && why.effect() == LockException.Effect.NOTHING_CHANGED
                ? new OutcomeUnknownException("The backend failed, but may already have executed the request.", why)
                : why;
    }

    /** Reports all holds as lost and ends all claims, because the participant has stopped. */
    void stop(String why) {
        OutcomeUnknownException failure = new OutcomeUnknownException(why, null);
        Set<String> sessions = new TreeSet<>(requests.sessions());
        for (TableClaim claim : all()) {
            sessions.add(claim.id().session());
            if (claim.phase() == Phase.HELD) {
                tell(new ClaimUpdate.Lost(claim.owner(), Loss.Reason.BACKEND_DOWN, why));
            }
        }
        sessions.forEach(session -> sessionEnded(session, name -> failure));
    }
}

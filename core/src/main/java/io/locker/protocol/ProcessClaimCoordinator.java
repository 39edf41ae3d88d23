package io.locker.protocol;

import io.locker.api.LockException;
import io.locker.api.LockName;
import io.locker.api.OutcomeUnknownException;
import io.locker.protocol.ProcessWideClaim.Phase;
import io.locker.statemachine.Claim;
import io.locker.statemachine.ClaimId;
import io.locker.statemachine.Grant;
import io.locker.statemachine.Reply;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Manages the claims of one process, in the same way on every backend. A claim at the backend has one <i>owner</i>, the
 * caller that it currently serves, and a local queue of further callers. This class hands the lock from one owner to
 * the next within the process, and sends the owners their updates.
 *
 * <p>A subclass adapts one kind of backend. It sends the operations, and reports the status of claims by calling
 * {@link #onWaiterStatus}, {@link #onHoldReply} and {@link #onLeaveReply}.
 *
 * <p>The threads of one process share a single place in the queue of an exclusive lock, and pass the lock among
 * themselves without a request to the backend. When the process learns that another process is waiting, it still passes
 * the lock to:
 *
 * <ul>
 *   <li>up to 16 of its threads that are already waiting;
 *   <li>threads that arrive within the next 5 ms, up to 64 hand-overs in all.
 * </ul>
 *
 * <p>It then gives the lock up, and joins the end of the queue. If it served only the threads that were already
 * waiting, it would lose most of its throughput.
 *
 * <p>The limit of 5 ms bounds the extra wait of other processes: each process ahead of them adds at most 5 ms and one
 * hold. The limit of 64 protects a process that has a single thread. Our tests require that such a process gets at
 * least one turn in 200 when it competes with two busy processes.
 *
 * <p>The backend does not learn of a hand-over, and goes on showing the first hold of the series. Telling it would need
 * a new command on logs and on the lock server, which older participants could not read. So a process passes a lock on
 * only during the first 500 ms of its grant. An operator who breaks a slow hold by its token therefore cannot hit the
 * next one, and short holds pay for one release and one acquire in each half second.
 */
public abstract class ProcessClaimCoordinator<C extends ProcessWideClaim> implements ClaimBackend<C> {
    final ClaimIndex<C> index = new ClaimIndex<>();
    private final int longestQueue;
    private final StoreLockSettings.HandOverLimits handOvers;
    private final List<ClaimUpdate> updates;

    /** Creates a coordinator that appends to {@code updates}, and limits each local queue to {@code longestQueue}. */
    protected ProcessClaimCoordinator(
            int longestQueue, StoreLockSettings.HandOverLimits handOvers, List<ClaimUpdate> updates) {
        this.longestQueue = longestQueue;
        this.handOvers = handOvers;
        this.updates = updates;
    }

    // Queries.

    /** Returns the claim that the backend knows by an id; null if it does not belong to this process. */
    public final @Nullable C at(ClaimId place) {
        return index.at(place);
    }

    /** Returns the claim that a caller owns or queues behind; null if there is none. */
    protected final @Nullable C of(ClaimId owner) {
        return index.of(owner);
    }

    /** Returns a snapshot of the claims, in order of arrival. */
    protected final List<C> all() {
        return index.all();
    }

    /** Returns whether this process has no claims. */
    public final boolean isEmpty() {
        return index.isEmpty();
    }

    /** Returns the known number of claims ahead of a ticket, which is never in a local queue; 0 unless it waits. */
    public final int position(ClaimId owner) {
        C claim = index.of(owner);
        return claim == null || claim.phase == Phase.HELD ? 0 : inFrontOf(claim);
    }

    // Operations of callers.

    /** Submits a caller's operation. */
    public final void want(LockName name, LockOperation operation, long now) {
        if (operation instanceof LockOperation.Acquire acquire) {
            acquire(name, acquire);
        } else if (operation instanceof LockOperation.Withdraw withdraw) {
            withdraw(withdraw, now);
        } else {
            C claim = index.of(operation.id());
            if (claim == null || claim.phase != Phase.HELD || !isOwner(operation.id(), claim)) {
                tell(new ClaimUpdate.Released(operation.id(), false));
            } else if (operation instanceof LockOperation.Release release) {
                release(claim, release, now);
            } else {
                switch (operation) {
                    case LockOperation.Convert convert -> {
                        claim.converting = convert;
                        detachQueue(claim);
                    }
                    case LockOperation.Attach _, LockOperation.Settle _, LockOperation.BreakHolds _ -> {}
                    case LockOperation.Acquire _, LockOperation.Withdraw _, LockOperation.Release _ ->
                        throw new AssertionError(operation);
                }
                send(operation, claim, now);
            }
        }
    }

    private static boolean isOwner(ClaimId id, ProcessWideClaim claim) {
        return claim.owner.id().equals(id);
    }

    /** Sends an update to a caller. */
    protected final void tell(ClaimUpdate update) {
        updates.add(update);
    }

    private void acquire(LockName name, LockOperation.Acquire operation) {
        Claim claim = operation.claim();
        boolean joins = operation.waitMode() == LockOperation.WaitMode.QUEUE
                && claim.demand().isExclusive()
                && !needsOwnQueueEntry(claim);
        if (joins) {
            for (C present : index.on(name)) {
                if (present.mayBeJoinedBy(claim) && !needsOwnQueueEntry(present.asked)) {
                    join(present, claim);
                    return;
                }
            }
        }
        open(name, claim, operation.waitMode());
    }

    private void join(C present, Claim claim) {
        if (present.localQueue.size() >= longestQueue) {
            tell(ClaimUpdate.Refused.tooManyWait(claim.id(), longestQueue));
            return;
        }
        int position = inFrontOf(present) + present.localQueue.size();
        index.join(present, claim);
        tell(new ClaimUpdate.Queued(claim.id(), 0, position));
    }

    private C open(LockName name, Claim first, LockOperation.WaitMode waitMode) {
        C opened = newClaim(name, first, waitMode);
        index.add(opened);
        sendAcquire(opened);
        return opened;
    }

    /** Moves the local queue of a claim that will not be handed over to a new claim. */
    protected final void detachQueue(C claim) {
        Claim first = claim.localQueue.poll();
        if (first != null) {
            index.passQueue(claim, open(claim.name, first, claim.waitMode));
        }
    }

    private void withdraw(LockOperation.Withdraw operation, long now) {
        ClaimId id = operation.id();
        C claim = index.of(id);
        if (claim == null) {
            tell(new ClaimUpdate.Withdrawn(id));
        } else if (!isOwner(id, claim)) {
            claim.localQueue.remove(id);
            index.disown(id);
            tell(new ClaimUpdate.Withdrawn(id));
        } else if (operation.unlessGranted() && isDecidedSoon(claim)) {
            claim.timeIsUp = true;
        } else if (claim.phase == Phase.HELD) {
            release(claim, new LockOperation.Release(id, 0), now);
        } else if (claim.phase != Phase.LEAVING) {
            leave(claim, operation.unlessGranted());
        } else {
            claim.acceptsLateGrant &= operation.unlessGranted();
        }
    }

    /** Passes a claim that holds nothing to the next caller in its local queue, or withdraws it. */
    private void leave(C claim, boolean timedOut) {
        ClaimId id = claim.owner.id();
        if (claim.timeIsUp && claim.phase == Phase.WANTED) {
            detachQueue(claim); // the claim may have been sent as a try, which the next caller must not inherit
        }
        claim.timeIsUp = false;
        Claim next = claim.localQueue.poll();
        if (next != null) {
            index.disown(id);
            claim.owner = next;
            tell(new ClaimUpdate.Withdrawn(id));
        } else if (cancelAcquire(claim)) {
            index.remove(claim);
            tell(new ClaimUpdate.Withdrawn(id));
        } else {
            claim.acceptsLateGrant = timedOut && claim.phase == Phase.WAITING;
            claim.phase = Phase.LEAVING;
            sendWithdraw(id, claim);
        }
    }

    /** Withdraws a waiting claim that has timed out and was kept only until the backend responded. */
    protected final void leaveIfTimeIsUp(C claim) {
        if (claim.timeIsUp && claim.phase == Phase.WAITING) {
            leave(claim, true);
        }
    }

    private void release(C claim, LockOperation.Release operation, long now) {
        if (operation.lingerMicros() == 0 && claim.mayBeHandedOver(now)) {
            index.disown(operation.id());
            tell(new ClaimUpdate.Released(operation.id(), true));
            claim.handOver();
            tell(new ClaimUpdate.Granted(claim.owner.id(), claim.held(), 0, lockDetails(claim, now)));
            return;
        }
        claim.phase = Phase.LEAVING;
        send(operation, claim, now);
        detachQueue(claim);
    }

    // Responses and events from the backend.

    /** Handles the backend's status of a claim that was not known to hold the lock. */
    protected final void onWaiterStatus(C claim, Reply standing, long now) {
        if (standing instanceof Reply.Granted granted) {
            hold(claim, granted.grant(), now);
            return;
        }
        switch (standing) {
            case Reply.Broken broken -> {
                hold(claim, new Grant(claim.asked, broken.token(), 0), now);
                lose(claim, broken);
            }
            case Reply.Settled(String result) -> settled(claim, result);
            case Reply.Unknown _ -> requeue(claim);
            case Reply.Granted _,
                    Reply.Queued _,
                    Reply.Busy _,
                    Reply.Refused _,
                    Reply.Released _,
                    Reply.Withdrawn _,
                    Reply.Converted _,
                    Reply.Done _,
                    Reply.Deadlock _ -> {}
        }
    }

    /** Sends a claim again after it has lost its place in the queue, or fails it if that is not allowed. */
    private void requeue(C claim) {
        LockException why = requeueRefusal(claim);
        if (why == null) {
            claim.phase = Phase.WANTED;
            sendAcquire(claim);
        } else {
            cancelAcquire(claim);
            fail(claim, why);
            index.remove(claim);
        }
    }

    private void hold(C claim, Grant grant, long now) {
        claim.phase = Phase.HELD;
        claim.grant = grant;
        claim.grantedAt = now;
        claim.timeIsUp = false;
        tell(new ClaimUpdate.Granted(claim.owner.id(), claim.held(), claim.number, lockDetails(claim, now)));
        if (isContended(claim, now)) {
            contended(claim, now);
        }
    }

    /** Notifies the owner of a hold that other claims are waiting. */
    protected final void contended(C claim, long now) {
        if (claim.phase == Phase.HELD && claim.becomeContended(handOvers, now)) {
            tell(new ClaimUpdate.Contended(claim.owner.id()));
        }
    }

    /** Delivers the result of a claim whose work a holder has done. */
    protected final void settled(C claim, String result) {
        tell(new ClaimUpdate.Settled(claim.owner.id(), result));
        cancelAcquire(claim);
        index.remove(claim);
        if (claim.phase != Phase.LEAVING) {
            clear(claim);
        }
    }

    /** Handles a claim that the backend refused, or that found the lock busy. */
    protected final void refused(C claim, Reply reply) {
        index.remove(claim);
        ClaimId owner = claim.owner.id();
        tell(
                reply instanceof Reply.Busy
                        ? new ClaimUpdate.Busy(owner, mayBeKept(claim))
                        : ClaimUpdate.refused(owner, reply));
        detachQueue(claim);
    }

    /** Handles the backend's status of a claim that was known to hold the lock. */
    protected final void onHolderStatus(C claim, Reply standing, long now) {
        if (standing instanceof Reply.Granted granted) {
            converted(claim, granted.grant());
            if (isContended(claim, now)) {
                contended(claim, now);
            }
        } else {
            lose(claim, standing);
        }
    }

    /** Completes a pending change of mode if the grant has the requested mode. */
    protected final void converted(C claim, Grant grant) {
        LockOperation.Convert wanted = claim.converting;
        if (wanted != null && grant.claim().demand().mode() == wanted.mode()) {
            claim.converting = null;
            claim.convert(grant);
            tell(new ClaimUpdate.Converted(claim.owner.id(), claim.held()));
        }
    }

    /** Discards a pending change of mode that will not happen. */
    protected static void cancelConversion(ProcessWideClaim claim, LockOperation operation) {
        if (operation.equals(claim.converting)) {
            claim.converting = null;
        }
    }

    /** Handles the reply to an operation on a hold. The hold may have passed to the next owner in the meantime. */
    protected final void onHoldReply(C claim, LockOperation operation, Reply reply) {
        switch (reply) {
            case Reply.Converted(Grant grant) -> converted(claim, grant);
            case Reply.Done _ -> tell(new ClaimUpdate.Done(operation.id()));
            case Reply.Busy _
            when operation instanceof LockOperation.Settle -> tell(new ClaimUpdate.Done(operation.id(), true));
            case Reply.Busy _, Reply.Deadlock _, Reply.Refused _
            when ClaimUpdate.isRefusal(reply) -> {
                cancelConversion(claim, operation);
                tell(ClaimUpdate.refused(operation.id(), reply));
            }
            case Reply.Queued _ -> {}
            case Reply.Granted _,
                    Reply.Busy _,
                    Reply.Refused _,
                    Reply.Released _,
                    Reply.Withdrawn _,
                    Reply.Broken _,
                    Reply.Settled _,
                    Reply.Unknown _,
                    Reply.Deadlock _ -> lose(claim, reply);
        }
    }

    /** Handles the reply to a release or a withdrawal. */
    protected final void onLeaveReply(C claim, LockOperation operation, Reply reply) {
        ClaimId id = operation.id();
        index.remove(claim);
        boolean isWithdrawal = operation instanceof LockOperation.Withdraw;
        if (reply instanceof Reply.Released) {
            tell(isWithdrawal ? new ClaimUpdate.Withdrawn(id) : new ClaimUpdate.Released(id, true));
            return;
        }
        switch (reply) {
            case Reply.Settled(String result) -> tell(new ClaimUpdate.Settled(id, result));
            case Reply.Granted _,
                    Reply.Queued _,
                    Reply.Busy _,
                    Reply.Refused _,
                    Reply.Withdrawn _,
                    Reply.Converted _,
                    Reply.Broken _,
                    Reply.Done _,
                    Reply.Unknown _,
                    Reply.Deadlock _ -> {
                if (isWithdrawal) {
                    tell(new ClaimUpdate.Withdrawn(id));
                } else {
                    clear(claim);
                    tell(ClaimUpdate.Lost.notFound(id, reply));
                }
            }
            case Reply.Released _ -> throw new AssertionError(reply);
        }
    }

    /** Reports the loss of a hold that the backend no longer has. */
    protected final void lose(C claim, Reply reply) {
        tell(ClaimUpdate.Lost.notFound(claim.owner.id(), reply));
        discardUnsent(claim);
        index.remove(claim);
        clear(claim);
        detachQueue(claim);
    }

    // Failures.

    /**
     * Fails a claim's owner and its local queue. If the claim carries work and may have reached the backend, a holder
     * may have done that work, so the owner's outcome is unknown.
     */
    private void fail(C claim, LockException why) {
        boolean maybeDone = claim.asked.carriesWork()
                && mayReachBackend(claim)
                && why.effect() == LockException.Effect.NOTHING_CHANGED;
        LockException failure = maybeDone
                ? new OutcomeUnknownException("A holder may have done the work of the claim. " + claim.fields(), why)
                : why;
        index.disown(claim.owner.id());
        tell(new ClaimUpdate.Failed(claim.owner.id(), failure));
        failQueue(claim, why);
    }

    private void failQueue(C claim, LockException why) {
        for (Claim waiting : claim.localQueue) {
            index.disown(waiting.id());
            tell(new ClaimUpdate.Failed(waiting.id(), why));
        }
        claim.localQueue.clear();
    }

    /** Fails a claim that could not be sent in time, and withdraws it if it may have reached the backend. */
    protected final void giveUp(C claim, LockException why) {
        fail(claim, why);
        if (cancelAcquire(claim)) {
            index.remove(claim);
        } else {
            claim.phase = Phase.LEAVING;
            sendWithdraw(claim.id, claim);
        }
    }

    /** Ends all claims of a session. Holds get no update, because their holders watch the session itself. */
    public final void sessionEnded(String session, Function<LockName, LockException> why) {
        cancelUnsentOperations(session, (operation, at) -> {
            C claim = index.at(at);
            switch (operation) {
                case LockOperation.Release _ -> tell(new ClaimUpdate.Released(operation.id(), false));
                case LockOperation.Withdraw _ -> tell(new ClaimUpdate.Withdrawn(operation.id()));
                case LockOperation.Acquire _ -> {}
                case LockOperation.Convert _,
                        LockOperation.Attach _,
                        LockOperation.Settle _,
                        LockOperation.BreakHolds _ -> {
                    if (claim != null) {
                        tell(new ClaimUpdate.Failed(operation.id(), why.apply(claim.name)));
                    }
                }
            }
        });
        for (C claim : index.all()) {
            if (claim.id.session().equals(session)) {
                if (claim.phase == Phase.HELD || claim.phase == Phase.LEAVING) {
                    failQueue(claim, why.apply(claim.name));
                } else {
                    fail(claim, why.apply(claim.name));
                }
                index.remove(claim);
            }
        }
    }
}

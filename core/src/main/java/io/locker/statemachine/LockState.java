package io.locker.statemachine;

import io.locker.api.FencingToken;
import io.locker.api.LockMode;
import io.locker.api.LockName;
import io.locker.statemachine.Reply.Refusal;
import java.util.Map;
import java.util.TreeMap;

/**
 * One lock: who holds it, who waits for it, and what is kept for those who have to be told.
 *
 * <p>Claims are granted strictly in the order in which they came. Claims at the head that go together are granted
 * together; nobody overtakes. A hold that waits to become exclusive comes before the queue and stops new grants. A lock
 * is used either with modes or as a semaphore of one size, as the first claim says, until nobody holds or awaits it.
 *
 * <p>Deterministic: time and limits come with each operation as a {@link OperationContext}, and what happened to others
 * leaves as its events. Mutable and not safe for use by several threads. Every operation may be repeated, and first
 * does what is due at the time of its turn.
 */
public final class LockState extends LockStateMutations {
    /**
     * Makes a lock that nobody holds.
     *
     * @param name its name
     */
    public LockState(LockName name) {
        super(name);
    }

    private LockState(LockState other) {
        super(other);
    }

    /**
     * Returns a lock that is equal to this one and changes on its own.
     *
     * @return the copy
     */
    public LockState copy() {
        return new LockState(this);
    }

    /**
     * Asks for the lock, and waits in the queue if need be.
     *
     * @param claim the claim
     * @param context what the operation may see and note
     * @return Granted, Queued or Refused; for a claim that is known already, how it {@linkplain #standing stands}
     */
    public Reply acquire(Claim claim, OperationContext context) {
        return ask(claim, true, context);
    }

    /**
     * Asks for the lock, and does not wait.
     *
     * @param claim the claim
     * @param context what the operation may see and note
     * @return Granted, Busy or Refused; for a claim that is known already, how it {@linkplain #standing stands}
     */
    public Reply tryAcquire(Claim claim, OperationContext context) {
        return ask(claim, false, context);
    }

    private Reply ask(Claim claim, boolean mayWait, OperationContext context) {
        advance(context);
        Reply known = standing(claim.id());
        if (!(known instanceof Reply.Unknown)) {
            return known;
        }
        boolean waits = !hasRoomFor(claim.demand());
        Reply refusal = refusalOf(claim, waits, context);
        if (refusal != null) {
            return refusal;
        }
        if (waits && !mayWait) {
            return Reply.BUSY;
        }
        enter(claim, context);
        grantNext(context);
        return newcomer(claim.id());
    }

    /**
     * Makes a claim be gone, whatever has become of it.
     *
     * @param id the claim
     * @param context what the operation may see and note
     * @return Withdrawn; Settled or Broken if that had become of it; Unknown if there is no such claim
     */
    public Reply withdraw(ClaimId id, OperationContext context) {
        advance(context);
        Reply reply = leave(id);
        grantNext(context);
        return reply;
    }

    /**
     * Ends a hold.
     *
     * @param id the claim that holds the lock
     * @param keepUntil 0 to end it now, or the store time in microseconds until which it keeps others out, whatever
     *     becomes of its session; for a hold that lingers already this is the new end
     * @param context what the operation may see and note
     * @return Released; Broken or Settled if that had become of it, and the note about it is gone; Unknown if the claim
     *     holds nothing
     */
    public Reply release(ClaimId id, long keepUntil, OperationContext context) {
        advance(context);
        Reply reply = endHold(id, keepUntil, context);
        grantNext(context);
        return reply;
    }

    /**
     * Changes the mode of a hold. A weaker mode is had at once, and the token is kept. To become exclusive, a hold in
     * mode update waits in front of the queue until the readers have gone; it is then a new grant with a new token,
     * because readers may have been granted since with greater tokens than its old one. Asking for the mode that the
     * hold has ends such a wait.
     *
     * @param id the claim that holds the lock
     * @param mode the mode it shall have
     * @param context what the operation may see and note
     * @return Converted, Queued or Refused; Broken if the hold was taken away; Unknown if the claim holds nothing
     */
    public Reply convert(ClaimId id, LockMode mode, OperationContext context) {
        advance(context);
        Grant grant = holders.grant(id);
        if (grant == null) {
            return brokenOrUnknown(id);
        }
        Demand demand = grant.claim().demand();
        if (demand.limit() > 0) {
            return new Reply.Refused(Refusal.OTHER_KIND, "A semaphore has no modes. limit=" + demand.limit());
        }
        if (mode.compareTo(demand.mode()) >= 0) {
            return weaken(grant, mode, context);
        }
        if (demand.mode() == LockMode.SHARED) {
            return new Reply.Refused(
                    Refusal.NOT_UPGRADABLE, "A shared hold cannot become more than that. wanted=" + mode);
        }
        if (waiting() == 0 && !holders.isAlone(id)) {
            tellContended(id, context);
        }
        upgrading = id;
        grantNext(context);
        return upgrading == null ? converted(id) : new Reply.Queued(0, 0);
    }

    /**
     * Changes the mode of a hold if it can be had at once, and ends a wait for it if not: the hold is then as it was.
     *
     * @param id the claim that holds the lock
     * @param mode the mode it shall have
     * @param context what the operation may see and note
     * @return Converted, Busy or Refused; Broken if the hold was taken away; Unknown if the claim holds nothing
     */
    public Reply tryConvert(ClaimId id, LockMode mode, OperationContext context) {
        advance(context);
        Grant grant = holders.grant(id);
        boolean wouldWait = grant != null
                && grant.claim().demand().mode() == LockMode.UPDATE
                && mode == LockMode.EXCLUSIVE
                && !holders.isAlone(id);
        if (!wouldWait) {
            return convert(id, mode, context);
        }
        if (id.equals(upgrading)) {
            upgrading = null;
            grantNext(context);
        }
        return Reply.BUSY;
    }

    private Reply weaken(Grant grant, LockMode mode, OperationContext context) {
        ClaimId id = grant.claim().id();
        if (id.equals(upgrading)) {
            upgrading = null;
        }
        holders.replace(grant, new Grant(grant.claim().withDemand(Demand.of(mode)), grant.token(), grant.since()));
        grantNext(context);
        return converted(id);
    }

    private Reply converted(ClaimId id) {
        return grant(id).<Reply>map(Reply.Converted::new).orElse(Reply.UNKNOWN);
    }

    /**
     * Removes all that a session has here: claims, holds and notes. A hold that lingers stays, it belongs to nobody.
     *
     * @param session a session that has ended for good
     * @param context what the operation may see and note
     */
    public void dropSession(String session, OperationContext context) {
        advance(context);
        for (ClaimId id : claims()) {
            if (id.session().equals(session)) {
                leave(id);
            }
        }
        grantNext(context);
    }

    /**
     * Ends the waiting of claims whose work a holder has done. Each result waits here until its claim is withdrawn or
     * released, or its session ends. Claims that do not wait, or came without work, are passed over.
     *
     * @param holder the claim that holds the lock
     * @param outcomes what came of the work, by claim
     * @param context what the operation may see and note
     * @return Done or Refused; Broken if the hold was taken away; Unknown if the claim holds nothing
     */
    public Reply settle(ClaimId holder, Map<ClaimId, String> outcomes, OperationContext context) {
        advance(context);
        if (holders.grant(holder) == null) {
            return brokenOrUnknown(holder);
        }
        for (String result : outcomes.values()) {
            Reply refusal = context.limits().refusalOfPayload("result", result);
            if (refusal != null) {
                return refusal;
            }
        }
        new TreeMap<>(outcomes).forEach((id, result) -> {
            Waiter waiter = queue.get(id);
            if (waiter != null && waiter.claim().carriesWork()) {
                queue.remove(id);
                note(id, new Reply.Settled(result));
                context.addEvent(new Event.Settled(name, id, result));
            }
        });
        grantNext(context);
        return Reply.DONE;
    }

    /**
     * Attaches a value to the lock, in place of the one before.
     *
     * @param holder the claim that holds the lock
     * @param value the value; an empty text takes the value away
     * @param context what the operation may see and note
     * @return Done or Refused; Broken if the hold was taken away; Unknown if the claim holds nothing
     */
    public Reply attach(ClaimId holder, LockAttachment value, OperationContext context) {
        advance(context);
        if (holders.grant(holder) == null) {
            return brokenOrUnknown(holder);
        }
        Reply refusal = context.limits().refusalOfPayload("value", value.text());
        if (refusal != null) {
            return refusal;
        }
        attached = value.text().isEmpty() || context.isDue(value.until()) ? null : value;
        return Reply.DONE;
    }

    /**
     * Takes the lock away from all that hold it, also from holds that linger. For each living hold a note is left, so
     * that its holder can be told. Grants of the same turn come after it and stand: nobody has seen them yet, and their
     * holders could not be told with which token.
     *
     * @param by who does it
     * @param reason why
     * @param context what the operation may see and note
     */
    public void breakHolds(String by, String reason, OperationContext context) {
        advance(context);
        breakAll(by, reason, context);
        grantNext(context);
    }

    /**
     * Does what time alone changes: holds that linger end, and the value falls due.
     *
     * @param context what the operation may see and note
     */
    public void advance(OperationContext context) {
        if (!context.isDue(nextChange())) {
            return;
        }
        if (context.isDue(holders.firstEnd())) {
            holders.endLingering(context.now());
        }
        if (attached != null && context.isDue(attached.until())) {
            attached = null;
        }
        grantNext(context);
    }

    /**
     * Applies a request that was posted.
     *
     * @param request the request
     * @param context what the operation may see and note
     * @return what {@link #acquire}, {@link #withdraw} or {@link #release} returns
     */
    public Reply applyRequest(InboxRequest request, OperationContext context) {
        if (request instanceof InboxRequest.NewClaim ask) {
            return acquire(ask.claim(), context);
        }
        if (request instanceof InboxRequest.Withdraw) {
            return withdraw(request.id(), context);
        }
        return release(request.id(), 0, context);
    }

    /**
     * Gives open grants the token and the time of the write that carried them.
     *
     * @param revision the revision of that write
     * @param writtenAt the store's time of that write in microseconds
     * @throws IllegalArgumentException if the revision is not one that a token can carry
     */
    public void stamp(long revision, long writtenAt) {
        holders.stamp(FencingToken.ofRevision(revision).value(), writtenAt);
        if (attached != null && attached.at() == 0) {
            attached = new LockAttachment(attached.text(), writtenAt, attached.until());
        }
    }
}

package io.locker.statemachine;

import io.locker.api.FencingToken;
import io.locker.api.LockMode;
import io.locker.api.LockName;
import io.locker.statemachine.Grant.LingeringGrant;
import io.locker.statemachine.Reply.Refusal;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The state of one lock: its holders, its queue, and the notes (a result, or a broken hold) that clients have yet to
 * read.
 *
 * <p>Claims are granted strictly in order of arrival. Compatible claims at the head of the queue are granted together;
 * no claim overtakes another. A pending upgrade takes precedence over the queue and stops new grants. The first claim
 * decides whether the lock is used with modes or as a semaphore of a given size, until it has no holder or waiter
 * again. While a store has paused its grants, claims and upgrades wait even if the holders would admit them.
 *
 * <p>This class is deterministic: each operation gets the time and the limits from an {@link OperationContext}, and
 * reports its effects on other claims as events there. It is mutable and not thread-safe. Every operation may be
 * repeated, and first applies the changes that are due at the context's time.
 */
public final class LockState extends LockView {
    /** Creates a free lock. */
    public LockState(LockName name) {
        super(name);
    }

    private LockState(LockState other) {
        super(other);
    }

    /** Returns an independent copy of this lock. */
    public LockState copy() {
        return new LockState(this);
    }

    /**
     * Requests the lock, and queues the claim if it cannot be granted now.
     *
     * @return Granted, Queued or Refused; for a known claim, its current {@linkplain #standing status}
     */
    public Reply acquire(Claim claim, OperationContext context) {
        return submit(claim, true, context);
    }

    /**
     * Requests the lock without waiting.
     *
     * @return Granted, Busy or Refused; for a known claim, its current {@linkplain #standing status}
     */
    public Reply tryAcquire(Claim claim, OperationContext context) {
        return submit(claim, false, context);
    }

    private Reply submit(Claim claim, boolean mayWait, OperationContext context) {
        advance(context);
        Reply known = standing(claim.id());
        if (!(known instanceof Reply.Unknown)) {
            return known;
        }
        boolean waits = context.isPaused() || !hasRoomFor(claim.demand());
        Reply refusal = refusalOf(claim, waits, context);
        if (refusal != null) {
            return refusal;
        }
        if (waits && !mayWait) {
            return Reply.BUSY;
        }
        enter(claim, context);
        grantNext(context);
        return statusOfLastEntered(claim.id());
    }

    /**
     * Removes a claim, whatever its state.
     *
     * @return Withdrawn; Settled or Broken if the claim had already ended that way; Unknown if there is no such claim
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
     * @param keepUntil 0 to end the hold now; otherwise the store time in microseconds until which it <i>lingers</i>,
     *     that is, keeps excluding others even if its session ends. For a hold that already lingers, this is the new
     *     end
     * @return Released; Broken or Settled if the claim had already ended that way, which also removes the note; Unknown
     *     if the claim holds nothing
     */
    public Reply release(ClaimId id, long keepUntil, OperationContext context) {
        advance(context);
        Reply reply = endHold(id, keepUntil, context);
        grantNext(context);
        return reply;
    }

    /**
     * Changes the mode of a hold. A downgrade takes effect at once and keeps the token. An upgrade from update mode
     * waits ahead of the queue until the readers have left. It is then a new grant with a new token, because readers
     * may have received greater tokens in the meantime. Requesting the hold's current mode cancels a pending upgrade.
     *
     * @return Converted, Queued or Refused; Broken if the hold was broken; Unknown if the claim holds nothing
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
            return downgrade(grant, mode, context);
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
     * Changes the mode of a hold if that is possible at once. Otherwise cancels any pending upgrade, and leaves the
     * hold unchanged.
     *
     * @return Converted, Busy or Refused; Broken if the hold was broken; Unknown if the claim holds nothing
     */
    public Reply tryConvert(ClaimId id, LockMode mode, OperationContext context) {
        advance(context);
        Grant grant = holders.grant(id);
        boolean wouldWait = grant != null
                && grant.claim().demand().mode() == LockMode.UPDATE
                && mode == LockMode.EXCLUSIVE
                && (context.isPaused() || !holders.isAlone(id));
        if (!wouldWait) {
            return convert(id, mode, context);
        }
        if (id.equals(upgrading)) {
            upgrading = null;
            grantNext(context);
        }
        return Reply.BUSY;
    }

    private Reply downgrade(Grant grant, LockMode mode, OperationContext context) {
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
     * Removes all claims, holds and notes of a session that has ended permanently. A lingering hold stays, because it
     * belongs to no session.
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
     * Completes waiting claims whose work a holder has performed for them. Each result is kept until its claim is
     * withdrawn or released, or its session ends. Claims that are not waiting, or that carry no work, are skipped.
     *
     * @return Done or Refused; Broken if the hold was broken; Unknown if the claim holds nothing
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
     * Attaches a value to the lock, replacing any previous value. An empty text removes the value.
     *
     * @return Done or Refused; Broken if the hold was broken; Unknown if the claim holds nothing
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

    /** Returns whether the lock is free, and has a value that outlasts its holders but nothing else. */
    public boolean hasOnlyValue() {
        return isFree() && hasNoNotes() && !isIdle();
    }

    /**
     * Does what an acquire, an {@link #attach} and a release would do to a lock that {@link #hasOnlyValue}.
     *
     * @param value the new value, with a text and an end
     * @return false if the value is too long
     */
    public boolean replaceOnlyValue(LockAttachment value, StateMachineLimits limits) {
        boolean fits = limits.refusalOfPayload("value", value.text()) == null;
        attached = fits ? value : attached;
        return fits;
    }

    /**
     * Breaks all holds, including lingering ones. Each live hold leaves a note for its holder, with {@code by} and the
     * reason. Grants made in the same write count as later than the break and remain: no client has seen them yet, and
     * they have no token that a note could name.
     */
    public void breakHolds(String by, String reason, OperationContext context) {
        advance(context);
        breakAll(by, reason, context);
        grantNext(context);
    }

    /** Applies the changes that are due: ends lingering holds, and removes an expired value. */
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

    /** Makes the grants that a pause has held back, unless it still lasts. */
    public void resume(OperationContext context) {
        if (hasWithheldGrant()) {
            grantNext(context);
        }
    }

    /** Returns whether only a pause can have kept the pending upgrade, or else the first waiter, from its grant. */
    public boolean hasWithheldGrant() {
        Waiter head = head();
        return upgrading != null
                ? holders.isAlone(upgrading)
                : head != null && holders.admit(head.claim().demand());
    }

    /** Returns whether the holders leave room for a claim, or for its upgrade if it is one of them. */
    public boolean holdersAdmit(ClaimId id, Demand demand) {
        return holders.isAlone(id) || holders.admit(demand);
    }

    /** Applies a posted request, and replies as {@link #acquire}, {@link #withdraw} or {@link #release} does. */
    public Reply applyRequest(InboxRequest request, OperationContext context) {
        return switch (request) {
            case InboxRequest.NewClaim(Claim claim) -> acquire(claim, context);
            case InboxRequest.Withdraw(ClaimId id) -> withdraw(id, context);
            case InboxRequest.Release(ClaimId id) -> release(id, 0, context);
        };
    }

    /**
     * Gives open grants the token and the time (the store's, in microseconds) of the write that carried them.
     *
     * @throws IllegalArgumentException if the revision is not one that a token can carry
     */
    public void stamp(long revision, long writtenAt) {
        holders.stamp(FencingToken.ofRevision(revision).value(), writtenAt);
        if (attached != null && attached.at() == 0) {
            attached = new LockAttachment(attached.text(), writtenAt, attached.until());
        }
    }

    /** Returns whether a new claim with this demand would be granted at once. */
    boolean hasRoomFor(Demand demand) {
        return waiting() == 0 && holders.admit(demand);
    }

    /** Returns the refusal for a new claim, or null if the claim may enter. */
    @Nullable
    Reply refusalOf(Claim claim, boolean waits, OperationContext context) {
        if (!isFree() && claim.demand().limit() != limit()) {
            return new Reply.Refused(
                    Refusal.OTHER_KIND,
                    "The name is in use as something else: each is a lock (0), or a semaphore of so many permits."
                            + " asked=" + claim.demand().limit() + " used=" + limit());
        }
        if (!claim.together().isEmpty() && !context.ordersLocks()) {
            return new Reply.Refused(
                    Refusal.NEEDS_LOG,
                    "Several locks at once need a backend that orders all locks. claim=" + claim.id());
        }
        StateMachineLimits.LockLimits limits = context.limits().lock();
        int claims = holders.size() + queue.size() + notes().size();
        if (claims >= limits.claims()) {
            return new Reply.Refused(
                    Refusal.LIMIT_REACHED,
                    "The lock has too many claims. claims=" + claims + " limit=" + limits.claims());
        }
        int waiters = queue.size() + notes().size();
        if (waits && waiters >= limits.waiting()) {
            return new Reply.Refused(
                    Refusal.LIMIT_REACHED, "Too many claims wait. waiting=" + waiters + " limit=" + limits.waiting());
        }
        return context.limits().refusalOf(claim);
    }

    /** Puts a claim at the end of the queue, without granting. */
    void enter(Claim claim, OperationContext context) {
        if (waiting() == 0 && !holders.admit(claim.demand())) {
            tellContended(claim.id(), context);
        }
        drawn++;
        queue.add(claim.id(), new Waiter(claim, drawn));
    }

    /** Returns the status and number of the claim that entered last, without scanning the queue. */
    Reply statusOfLastEntered(ClaimId id) {
        if (queue.get(id) != null) {
            return new Reply.Queued(queue.size() - 1, drawn);
        }
        return standing(id) instanceof Reply.Granted granted ? new Reply.Granted(granted.grant(), drawn) : standing(id);
    }

    /** Removes a claim, without granting. */
    Reply leave(ClaimId id) {
        if (id.equals(upgrading)) {
            upgrading = null;
        }
        if (queue.remove(id) || holders.remove(id) || holders.removeLingering(id) != null) {
            return Reply.WITHDRAWN;
        }
        return removeNote(id);
    }

    private Reply removeNote(ClaimId id) {
        Reply note = takeNote(id);
        return note != null ? note : Reply.UNKNOWN;
    }

    /** Ends a hold, without granting. */
    Reply endHold(ClaimId id, long keepUntil, OperationContext context) {
        Grant grant = holders.grant(id);
        LingeringGrant lingering = grant == null ? holders.removeLingering(id) : null;
        if (lingering != null) {
            grant = lingering.grant();
        }
        if (grant == null) {
            return removeNote(id);
        }
        leave(id);
        if (keepUntil != 0 && !context.isDue(keepUntil)) {
            holders.linger(new LingeringGrant(grant, keepUntil));
        }
        return Reply.RELEASED;
    }

    /** Breaks all holds that have a token, and ends lingering ones, without granting. */
    void breakAll(String by, String reason, OperationContext context) {
        for (Grant grant : grants()) {
            if (!grant.isOpen()) {
                breakHold(grant.claim().id(), by, reason, context);
            }
        }
        lingering().forEach(end -> leave(end.grant().claim().id()));
    }

    /** Breaks one hold and leaves a note for its holder, without granting. */
    void breakHold(ClaimId id, String by, String reason, OperationContext context) {
        Grant grant = holders.grant(id);
        if (grant == null) {
            return;
        }
        leave(id);
        Reply.Broken note =
                new Reply.Broken(context.limits().cut(by), context.limits().cut(reason), grant.token());
        note(id, note);
        context.addEvent(new Event.Broken(name, id, note));
    }

    /** Returns whether a claim is gone from this lock, apart from a lingering hold. */
    boolean isDoneWith(ClaimId id) {
        return holders.grant(id) == null && queue.get(id) == null && !notes().containsKey(id);
    }

    /**
     * Grants a pending upgrade and the claims at the head of the queue, as far as the holders allow. This is the only
     * place where grants are made; every operation ends here.
     */
    void grantNext(OperationContext context) {
        if (upgrading != null && holders.isAlone(upgrading) && !context.isPaused()) {
            upgrade(upgrading, context);
        }
        Waiter head = head();
        while (head != null && mayHold(head.claim(), context)) {
            queue.remove(head.claim().id());
            Grant grant = context.grant(head.claim());
            holders.add(grant);
            context.addEvent(new Event.Granted(name, grant, waiting()));
            head = head();
        }
        if (attached != null && attached.until() == 0 && isFree()) {
            attached = null;
        }
        if (isIdle()) {
            drawn = 0;
        }
    }

    private boolean mayHold(Claim claim, OperationContext context) {
        return !context.isPaused() && isNext(claim) && context.admits(this, claim);
    }

    /** Returns whether a claim is at the head of the queue, and is compatible with the holders. */
    boolean isNext(Claim claim) {
        Waiter head = head();
        return upgrading == null
                && head != null
                && head.claim().id().equals(claim.id())
                && holders.admit(claim.demand());
    }

    private void upgrade(ClaimId id, OperationContext context) {
        Grant older = Objects.requireNonNull(holders.grant(id));
        Grant newer = context.grant(older.claim().withDemand(Demand.exclusive()));
        upgrading = null;
        holders.replace(older, newer);
        context.addEvent(new Event.Converted(name, newer));
    }

    private void tellContended(ClaimId by, OperationContext context) {
        for (Grant grant : holders.living()) {
            ClaimId id = grant.claim().id();
            if (!id.equals(by)) {
                context.addEvent(new Event.Contended(name, id));
            }
        }
    }
}

package io.locker.protocol;

import io.locker.api.LockMode;
import io.locker.statemachine.Claim;
import io.locker.statemachine.ClaimId;
import io.locker.statemachine.InboxRequest;
import io.locker.statemachine.LockAttachment;
import io.locker.statemachine.LockState;
import io.locker.statemachine.OperationContext;
import io.locker.statemachine.Reply;
import org.jspecify.annotations.Nullable;

/** An operation that a lock client must execute at the store. It stays pending until a record shows its effect. */
final class PendingOperation {
    /** The step that is required to complete an operation. */
    enum RequiredStep {
        /** Nothing: the record itself is the answer. */
        NOTHING,
        /** A post to the inbox suffices, provided that it causes no grant. */
        POST,
        /** The document has to be written. */
        WRITE
    }

    final LockOperation operation;
    final ClaimId at;
    /**
     * The number of the last request sent before this operation was submitted, whose response is too old to complete
     * it.
     */
    final long lastRequestBefore;

    /** A request that carries it is under way. */
    boolean sent;
    /** A request that carried it went out and its outcome is unknown. */
    boolean maybeDone;
    /** The blocking sessions were found alive, or were ended, after it was submitted. */
    boolean deadSessionsChecked;
    /** Its claim has timed out, and no longer waits. */
    boolean timeIsUp;
    /** A write that carried it was refused, because others wrote or posted at that moment. */
    boolean refused;
    /** How many writes were refused while it was pending, whether or not they carried it. */
    int losses;
    /** It was posted with an unknown outcome, so it may appear later. */
    boolean maybePosted;
    /** It withdraws a claim with a swap, because an earlier write may have done its work, or granted it. */
    boolean isDecisive;
    /** It only cleans up, and may wait briefly to share a request with another operation. */
    boolean mayWait;
    /** The number that its claim drew in the writes that may have admitted it; 0 if there is none, or they differ. */
    private long number;

    private boolean mayHaveDrawn;

    /**
     * Creates a pending operation.
     *
     * @param operation the operation, which also supplies the id
     * @param at the claim that the store knows
     * @param born the number of the last request
     */
    PendingOperation(LockOperation operation, ClaimId at, long born) {
        this.operation = operation;
        this.at = at;
        this.lastRequestBefore = born;
    }

    boolean acquires() {
        return operation instanceof LockOperation.Acquire;
    }

    boolean isAnnounced() {
        return operation instanceof LockOperation.Acquire acquire
                && acquire.waitMode() == LockOperation.WaitMode.ANNOUNCED;
    }

    boolean tries() {
        return operation instanceof LockOperation.Acquire acquire
                && (timeIsUp || acquire.waitMode() == LockOperation.WaitMode.TRY);
    }

    /** Whether it may go in one write with the release of the kept grant before it. It gets one chance for that. */
    boolean replacesKeptGrant() {
        return operation instanceof LockOperation.Acquire acquire
                && acquire.claim().origin().isKept()
                && tries()
                && !refused;
    }

    /** Whether it only ensures that a hold keeps its mode. */
    boolean keepsModeOf(@Nullable ProcessWideClaim claim) {
        return claim != null
                && claim.mayUpgrade()
                && operation instanceof LockOperation.Convert convert
                && convert.mode() == LockMode.UPDATE;
    }

    /** Whether it hands a result to a claim. */
    boolean settles(ClaimId claim) {
        return operation instanceof LockOperation.Settle settle
                && settle.results().containsKey(claim);
    }

    /** Whether it hands over results only if no other claim waits with work. Not once they may have arrived. */
    boolean settlesUnlessOthersWait() {
        return operation instanceof LockOperation.Settle settle && settle.unlessOthersWait() && !maybeDone;
    }

    private boolean draws() {
        return operation instanceof LockOperation.Acquire acquire
                && acquire.waitMode() == LockOperation.WaitMode.TICKET;
    }

    /** Records that a write with an unknown outcome may have admitted its claim with this number. */
    void mayHaveDrawn(long drawn) {
        number = mayHaveDrawn && number != drawn ? 0 : drawn;
        mayHaveDrawn = true;
    }

    /** Returns the number that its claim drew, given the state machine's last reply; 0 if it is unknown. */
    long number(Reply reply) {
        if (reply instanceof Reply.Queued queued) {
            return refused && draws() ? 0 : queued.number(); // what was posted may still change places
        }
        return reply instanceof Reply.Granted granted && granted.number() != 0 ? granted.number() : number;
    }

    /** Applies it to a lock state that was derived from a record. */
    Reply apply(LockState state, OperationContext context, long now) {
        if (operation instanceof LockOperation.Acquire acquire) {
            Claim claim = acquire.claim();
            return tries() ? state.tryAcquire(claim, context) : state.acquire(claim, context);
        }
        if (operation instanceof LockOperation.Release release) {
            return state.release(at, release.lingerMicros() == 0 ? 0 : now + release.lingerMicros(), context);
        }
        return switch (operation) {
            case LockOperation.Withdraw _ -> state.withdraw(at, context);
            case LockOperation.Convert convert ->
                convert.waitMode() == LockOperation.WaitMode.TRY
                        ? state.tryConvert(at, convert.mode(), context)
                        : state.convert(at, convert.mode(), context);
            case LockOperation.Attach attach -> {
                long until = attach.keepMicros() == 0 ? 0 : now + attach.keepMicros();
                yield state.attach(at, new LockAttachment(attach.text(), 0, until), context);
            }
            case LockOperation.Settle settle -> {
                boolean holdsBack = settlesUnlessOthersWait()
                        && state.grant(at).isPresent()
                        && !state.waitingWork().stream().allMatch(claim -> settles(claim.id()));
                yield holdsBack ? Reply.BUSY : state.settle(at, settle.results(), context);
            }
            case LockOperation.BreakHolds breaking -> breakHolds(breaking, state, context);
            case LockOperation.Acquire _, LockOperation.Release _ -> throw new AssertionError(operation);
        };
    }

    private static Reply breakHolds(LockOperation.BreakHolds breaking, LockState state, OperationContext context) {
        boolean held = state.hasGrant(breaking.token());
        if (!held && breaking.token() != 0) {
            return Reply.UNKNOWN;
        }
        state.breakHolds(breaking.by(), breaking.reason(), context);
        return held ? Reply.DONE : Reply.UNKNOWN;
    }

    /** Returns the required step, given the claim's previous status and the reply of {@link #apply}. */
    RequiredStep need(LockState before, Reply reply) {
        boolean waits = operation instanceof LockOperation.Convert
                && before.upgrading().filter(at::equals).isPresent();
        if (reply instanceof Reply.Busy) {
            return waits ? RequiredStep.WRITE : RequiredStep.NOTHING;
        }
        if (!mayHaveChanged(reply)) {
            return RequiredStep.NOTHING;
        }
        Reply standing = before.standing(at);
        if (operation instanceof LockOperation.Acquire) {
            return needOfAcquire(standing, reply);
        }
        if (operation instanceof LockOperation.Release release) {
            boolean shared = standing instanceof Reply.Granted granted
                    && granted.grant().claim().demand().mode() == LockMode.SHARED;
            return release.lingerMicros() == 0 && (shared || standing instanceof Reply.Broken)
                    ? RequiredStep.POST
                    : RequiredStep.WRITE;
        }
        return switch (operation) {
            // Without results, it asks for the record as it is now.
            case LockOperation.Settle settle -> settle.results().isEmpty() ? RequiredStep.NOTHING : RequiredStep.WRITE;
            case LockOperation.Withdraw _ -> isDecisive ? RequiredStep.WRITE : RequiredStep.POST;
            case LockOperation.Convert convert -> needOfConvert(convert, waits, standing, reply);
            case LockOperation.Attach _, LockOperation.BreakHolds _ -> RequiredStep.WRITE;
            case LockOperation.Acquire _, LockOperation.Release _ -> throw new AssertionError(operation);
        };
    }

    private static boolean mayHaveChanged(Reply reply) {
        if (reply instanceof Reply.Granted || reply instanceof Reply.Released) {
            return true;
        }
        return switch (reply) {
            case Reply.Busy _, Reply.Unknown _, Reply.Refused _ -> false;
            case Reply.Granted _,
                    Reply.Queued _,
                    Reply.Released _,
                    Reply.Withdrawn _,
                    Reply.Converted _,
                    Reply.Broken _,
                    Reply.Settled _,
                    Reply.Done _,
                    Reply.Deadlock _ -> true;
        };
    }

    /**
     * A ticket needs its number, which only a written document fixes. If many tickets arrive at once, few of their
     * writes succeed; so a client whose write was refused posts instead, and one write then fixes all their numbers.
     */
    private RequiredStep needOfAcquire(Reply standing, Reply reply) {
        if (!(standing instanceof Reply.Unknown)) {
            return RequiredStep.NOTHING;
        }
        return reply instanceof Reply.Granted || (draws() && !refused) ? RequiredStep.WRITE : RequiredStep.POST;
    }

    /** Whether it adds a claim that only wants the lock, for which a post and a swap are equally good. */
    boolean isPlainWaiter() {
        return operation instanceof LockOperation.Acquire acquire
                && !timeIsUp
                && acquire.waitMode() == LockOperation.WaitMode.QUEUE
                && !acquire.claim().carriesWork();
    }

    private static RequiredStep needOfConvert(
            LockOperation.Convert convert, boolean waits, Reply standing, Reply reply) {
        if (reply instanceof Reply.Queued) {
            return waits ? RequiredStep.NOTHING : RequiredStep.WRITE;
        }
        boolean there = standing instanceof Reply.Granted granted
                && granted.grant().claim().demand().mode() == convert.mode();
        return there && !waits ? RequiredStep.NOTHING : RequiredStep.WRITE;
    }

    /** Returns the request to post, if a post suffices. */
    InboxRequest request() {
        return switch (operation) {
            case LockOperation.Acquire acquire -> InboxRequest.claim(acquire.claim());
            case LockOperation.Release _ -> InboxRequest.release(at);
            case LockOperation.Withdraw _ -> InboxRequest.withdraw(at);
            case LockOperation.Convert _, LockOperation.Attach _, LockOperation.Settle _, LockOperation.BreakHolds _ ->
                throw new IllegalStateException("The operation cannot be posted. operation=" + operation);
        };
    }
}

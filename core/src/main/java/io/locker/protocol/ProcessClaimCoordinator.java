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
 * The life of the claims of one process, the same wherever locks live: who owns a claim, who queues behind it, how the
 * lock is handed on inside the process, and what its owners are told when.
 *
 * <p>A subclass knows one kind of backend: how to send something there, and how claims stand there. It says so by
 * {@link #stands}, {@link #changed} and {@link #left}.
 *
 * @param <C> a claim with what that kind of backend has to know of it
 */
public abstract class ProcessClaimCoordinator<C extends ProcessWideClaim> implements ClaimBackend<C> {
    final ClaimIndex<C> index = new ClaimIndex<>();
    private final int longestQueue;
    private final StoreLockSettings.HandOverLimits handOvers;
    private final List<ClaimUpdate> updates;

    /** Makes a life for claims whose updates go into a list, with so many at most behind one of them. */
    protected ProcessClaimCoordinator(
            int longestQueue, StoreLockSettings.HandOverLimits handOvers, List<ClaimUpdate> updates) {
        this.longestQueue = longestQueue;
        this.handOvers = handOvers;
        this.updates = updates;
    }

    // What there is.

    /** The claim that the backend knows by an id; null if it is none of this process. */
    public final @Nullable C at(ClaimId place) {
        return index.at(place);
    }

    /** The claim that belongs to an owner or has it in its queue; null if it wants nothing any more. */
    protected final @Nullable C of(ClaimId owner) {
        return index.of(owner);
    }

    /** The claims as they are now, in the order in which they came. */
    protected final List<C> all() {
        return index.all();
    }

    /** Whether nobody here wants anything. */
    public final boolean isEmpty() {
        return index.present().isEmpty();
    }

    /** How many claims are in front of that of an owner, as far as is known; 0 if it waits for nobody. */
    public final int position(ClaimId owner) {
        C claim = index.of(owner);
        if (claim == null || (claim.phase == Phase.HELD && isOwner(owner, claim))) {
            return 0;
        }
        return inFrontOf(claim) + (isOwner(owner, claim) ? 0 : claim.inFrontOf(owner));
    }

    // What owners want.

    /** Takes an operation of an owner. */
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
                if (operation instanceof LockOperation.Convert convert) {
                    claim.converting = convert;
                    detachQueue(claim);
                }
                send(operation, claim, now);
            }
        }
    }

    private static boolean isOwner(ClaimId id, ProcessWideClaim claim) {
        return claim.owner.id().equals(id);
    }

    /** Tells an owner something. */
    protected final void tell(ClaimUpdate update) {
        updates.add(update);
    }

    private void acquire(LockName name, LockOperation.Acquire operation) {
        Claim claim = operation.claim();
        boolean joins = operation.waitMode() == LockOperation.WaitMode.QUEUE
                && claim.demand().isExclusive()
                && !standsAlone(claim);
        if (joins) {
            for (C present : index.on(name)) {
                if (present.mayBeJoinedBy(claim) && !standsAlone(present.asked)) {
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

    /** Gives the queue of a claim that will not be handed on a claim of its own. */
    protected final void detachQueue(C claim) {
        Claim first = claim.localQueue.poll();
        if (first != null) {
            C next = open(claim.name, first, claim.waitMode);
            claim.localQueue.forEach(waiting -> index.join(next, waiting));
            claim.localQueue.clear();
        }
    }

    private void withdraw(LockOperation.Withdraw operation, long now) {
        ClaimId id = operation.id();
        C claim = index.of(id);
        if (claim == null) {
            tell(new ClaimUpdate.Withdrawn(id));
        } else if (!isOwner(id, claim)) {
            claim.localQueue.removeIf(waiting -> waiting.id().equals(id));
            index.disown(id);
            tell(new ClaimUpdate.Withdrawn(id));
        } else if (operation.unlessGranted() && isDecidedSoon(claim)) {
            claim.timeIsUp = true;
        } else if (claim.phase == Phase.HELD) {
            release(claim, new LockOperation.Release(id, 0), now);
        } else if (claim.phase != Phase.LEAVING) {
            leave(claim);
        }
    }

    /** Gives a claim that holds nothing to the next in its queue, or ends it. */
    private void leave(C claim) {
        ClaimId id = claim.owner.id();
        Claim next = claim.localQueue.poll();
        if (next != null) {
            index.disown(id);
            claim.owner = next;
            tell(new ClaimUpdate.Withdrawn(id));
        } else if (takeBack(claim)) {
            index.remove(claim);
            tell(new ClaimUpdate.Withdrawn(id));
        } else {
            claim.phase = Phase.LEAVING;
            sendWithdraw(id, claim);
        }
    }

    /** The backend has answered: who only waits for that leaves the queue. */
    protected final void leaveIfTimeIsUp(C claim) {
        if (claim.timeIsUp && claim.phase == Phase.WAITING) {
            claim.timeIsUp = false;
            leave(claim);
        }
    }

    private void release(C claim, LockOperation.Release operation, long now) {
        if (operation.lingerMicros() == 0 && claim.mayBeHandedOver(now)) {
            index.disown(operation.id());
            tell(new ClaimUpdate.Released(operation.id(), true));
            claim.handOver();
            tell(new ClaimUpdate.Granted(claim.owner.id(), claim.held(), 0, surroundings(claim, now)));
            return;
        }
        claim.phase = Phase.LEAVING;
        send(operation, claim, now);
        detachQueue(claim);
    }

    // What the backend says.

    /** A claim that does not hold the lock, as far as is known here, stands so at the backend now. */
    protected final void stands(C claim, Reply standing, long now) {
        if (standing instanceof Reply.Granted granted) {
            hold(claim, granted.grant(), now);
        } else if (standing instanceof Reply.Broken broken) {
            hold(claim, new Grant(claim.asked, broken.token(), 0), now);
            lose(claim, broken);
        } else if (standing instanceof Reply.Settled settled) {
            settled(claim, settled.result());
        } else if (standing instanceof Reply.Unknown) {
            waitAnew(claim);
        }
    }

    /** The place in the queue is gone. */
    private void waitAnew(C claim) {
        LockException why = whyNotAgain(claim);
        if (why == null) {
            claim.phase = Phase.WANTED;
            sendAcquire(claim);
        } else {
            takeBack(claim);
            fail(claim, why);
            index.remove(claim);
        }
    }

    private void hold(C claim, Grant grant, long now) {
        claim.phase = Phase.HELD;
        claim.grant = grant;
        claim.grantedAt = now;
        claim.timeIsUp = false;
        tell(new ClaimUpdate.Granted(claim.owner.id(), claim.held(), claim.number, surroundings(claim, now)));
        if (isContended(claim, now)) {
            contended(claim, now);
        }
    }

    /** Others wait for the lock that a claim holds. */
    protected final void contended(C claim, long now) {
        if (claim.phase == Phase.HELD && claim.becomeContended(handOvers, now)) {
            tell(new ClaimUpdate.Contended(claim.owner.id()));
        }
    }

    /** A holder has done the work of a claim. */
    protected final void settled(C claim, String result) {
        tell(new ClaimUpdate.Settled(claim.owner.id(), result));
        takeBack(claim);
        index.remove(claim);
        if (claim.phase != Phase.LEAVING) {
            clear(claim);
        }
    }

    /** The backend did not let a claim in. */
    protected final void refused(C claim, Reply reply) {
        index.remove(claim);
        ClaimId owner = claim.owner.id();
        tell(
                reply instanceof Reply.Busy
                        ? new ClaimUpdate.Busy(owner, mayBeKept(claim))
                        : ClaimUpdate.refused(owner, reply));
        detachQueue(claim);
    }

    /** A claim that holds the lock, as far as is known here, stands so at the backend now. */
    protected final void standsHeld(C claim, Reply standing, long now) {
        if (standing instanceof Reply.Granted granted) {
            converted(claim, granted.grant());
            if (isContended(claim, now)) {
                contended(claim, now);
            }
        } else {
            lose(claim, standing);
        }
    }

    /** A hold has this mode now. */
    protected final void converted(C claim, Grant grant) {
        LockOperation.Convert wanted = claim.converting;
        if (wanted != null && grant.claim().demand().mode() == wanted.mode()) {
            claim.converting = null;
            claim.convert(grant);
            tell(new ClaimUpdate.Converted(claim.owner.id(), claim.held()));
        }
    }

    /** A change of mode will not come. */
    protected static void convertsNoMore(ProcessWideClaim claim, LockOperation operation) {
        if (operation.equals(claim.converting)) {
            claim.converting = null;
        }
    }

    /** The backend has answered what an owner wanted of its hold, which may have passed to the next meanwhile. */
    protected final void changed(C claim, LockOperation operation, Reply reply) {
        if (reply instanceof Reply.Converted converted) {
            converted(claim, converted.grant());
        } else if (reply instanceof Reply.Done
                || (operation instanceof LockOperation.ReleaseOne && reply instanceof Reply.Released)) {
            tell(new ClaimUpdate.Done(operation.id()));
        } else if (operation instanceof LockOperation.Settle && reply instanceof Reply.Busy) {
            tell(new ClaimUpdate.Done(operation.id(), true));
        } else if (ClaimUpdate.isRefusal(reply)) {
            convertsNoMore(claim, operation);
            tell(ClaimUpdate.refused(operation.id(), reply));
        } else if (!(reply instanceof Reply.Queued)) {
            lose(claim, reply);
        }
    }

    /** A claim is gone from the backend, as its owner wanted. */
    protected final void left(C claim, LockOperation operation, Reply reply) {
        ClaimId id = operation.id();
        index.remove(claim);
        if (reply instanceof Reply.Settled settled) {
            tell(new ClaimUpdate.Settled(id, settled.result()));
        } else if (operation instanceof LockOperation.Withdraw) {
            tell(new ClaimUpdate.Withdrawn(id));
        } else if (reply instanceof Reply.Released) {
            tell(new ClaimUpdate.Released(id, true));
        } else {
            clear(claim);
            tell(ClaimUpdate.Lost.notFound(id, reply));
        }
    }

    /** The backend does not have a hold any more. */
    protected final void lose(C claim, Reply reply) {
        tell(ClaimUpdate.Lost.notFound(claim.owner.id(), reply));
        sendNoMore(claim);
        index.remove(claim);
        clear(claim);
        detachQueue(claim);
    }

    // What goes wrong.

    /**
     * Tells the owner of a claim, and those behind it, why they do not get the lock. Others may have done the work of a
     * claim that they may have seen.
     */
    private void fail(C claim, LockException why) {
        boolean maybeDone =
                claim.asked.carriesWork() && mayBeThere(claim) && why.effect() == LockException.Effect.NOTHING_CHANGED;
        LockException told = maybeDone
                ? new OutcomeUnknownException("A holder may have done the work of the claim. " + claim.fields(), why)
                : why;
        index.disown(claim.owner.id());
        tell(new ClaimUpdate.Failed(claim.owner.id(), told));
        failQueue(claim, why);
    }

    private void failQueue(C claim, LockException why) {
        for (Claim waiting : claim.localQueue) {
            index.disown(waiting.id());
            tell(new ClaimUpdate.Failed(waiting.id(), why));
        }
        claim.localQueue.clear();
    }

    /** A claim was not brought to the backend in time. What may be there all the same is withdrawn. */
    protected final void giveUp(C claim, LockException why) {
        fail(claim, why);
        if (takeBack(claim)) {
            index.remove(claim);
        } else {
            claim.phase = Phase.LEAVING;
            sendWithdraw(claim.id, claim);
        }
    }

    /** Ends all that a session had. Holds are not told about; who has them knows the session. */
    public final void sessionEnded(String session, Function<LockName, LockException> why) {
        takeBackAll(session, (operation, at) -> {
            C claim = index.at(at);
            if (operation instanceof LockOperation.Release) {
                tell(new ClaimUpdate.Released(operation.id(), false));
            } else if (operation instanceof LockOperation.Withdraw) {
                tell(new ClaimUpdate.Withdrawn(operation.id()));
            } else if (!(operation instanceof LockOperation.Acquire) && claim != null) {
                tell(new ClaimUpdate.Failed(operation.id(), why.apply(claim.name)));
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

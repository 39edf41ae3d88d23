package io.locker.protocol;

import io.locker.api.FencingToken;
import io.locker.api.LockMode;
import io.locker.api.LockName;
import io.locker.statemachine.Claim;
import io.locker.statemachine.ClaimId;
import io.locker.statemachine.Grant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * One claim of this process in the backend, and the queue of those in this process that will be handed the lock under
 * the same claim.
 *
 * <p>The backend knows the claim by its id for as long as it lasts. Inside the process it belongs to an owner, and
 * passes to the next in its queue with a token greater by one. A subclass adds what only one kind of backend has to
 * know.
 */
public abstract class ProcessWideClaim {
    /** How far a claim has come. */
    public enum Phase {
        /** It is on its way to the backend, or has to go there again. */
        WANTED,
        /** The backend has it in the queue. */
        WAITING,
        /** It holds the lock. */
        HELD,
        /** It is on its way out. */
        LEAVING
    }

    final LockName name;
    final ClaimId id;
    final LockOperation.WaitMode waitMode;
    final Deque<Claim> localQueue = new ArrayDeque<>(1);
    /** What the backend was asked for. */
    final Claim asked;

    Claim owner;
    Phase phase = Phase.WANTED;

    @Nullable
    Grant grant;
    /** When the grant was seen. */
    long grantedAt;
    /** The change of mode that its owner waits for. */
    LockOperation.@Nullable Convert converting;
    /** How many claims are in front of it, as was told last; -1 before that. */
    int position = -1;
    /** The number that it drew; 0 if that is not known for certain. */
    long number;
    /** The time of its owner is up: it goes with the next answer, unless that grants it. */
    boolean timeIsUp;
    /** Others wait behind it. */
    private boolean contended;
    /** How many of those who were in its queue when others began to wait are left; counts only while contended. */
    private int quota;
    /** How many hand-overs are left in all; counts only while contended. */
    private int most;
    /** Until when those who joined the queue later are served as well; counts only while contended. */
    private long servesUntil;

    /** Makes a claim that is on its way, for whoever comes first. */
    protected ProcessWideClaim(LockName name, Claim owner, LockOperation.WaitMode waitMode) {
        this.name = name;
        this.id = owner.id();
        this.asked = owner;
        this.owner = owner;
        this.waitMode = waitMode;
    }

    /** The lock; the first one, if the claim is for several. */
    public final LockName name() {
        return name;
    }

    /** By which id the backend knows it: that of its first owner. */
    public final ClaimId id() {
        return id;
    }

    /** What the backend was asked for: the claim of its first owner. */
    public final Claim asked() {
        return asked;
    }

    /** How it waits. */
    public final LockOperation.WaitMode waitMode() {
        return waitMode;
    }

    /** To whom it belongs now. */
    public final ClaimId owner() {
        return owner.id();
    }

    /** How far it has come. */
    public final Phase phase() {
        return phase;
    }

    /** Takes its place in the queue, as the backend has told it. */
    public final void waits(int inFront, long drawn) {
        phase = Phase.WAITING;
        position = inFront;
        number = drawn;
    }

    /** Others in front of it have come or gone. */
    public final void moveTo(int inFront) {
        position = inFront;
    }

    /** How many claims are in front of it, as was told last. */
    public final int inFront() {
        return Math.max(0, position);
    }

    /** When its grant was seen. */
    public final long grantedAt() {
        return grantedAt;
    }

    /** The grant with the token of its present owner; only while it is held. */
    public final Grant held() {
        return Objects.requireNonNull(grant);
    }

    /** Takes another mode; a weaker one keeps the token that hand-overs have raised. */
    public final void convert(Grant converted) {
        grant = converted.withTokenAtLeast(held().token());
    }

    /** It as fields for a message. */
    public final String fields() {
        return "name=" + name.value() + " claim=" + id;
    }

    /** It holds the lock with the right to become exclusive, as far as is known here. */
    final boolean mayUpgrade() {
        return grant != null && grant.claim().demand().mode() == LockMode.UPDATE;
    }

    /** It waits for the lock, or for another mode. */
    final boolean waits() {
        return phase == Phase.WAITING || (phase == Phase.HELD && converting != null);
    }

    /** Whether a claim that waits in the queue wants the same, and may stand in the queue of this one. */
    final boolean mayBeJoinedBy(Claim claim) {
        return waitMode == LockOperation.WaitMode.QUEUE
                && phase != Phase.LEAVING
                && converting == null
                && owner.demand().equals(claim.demand())
                && (grant == null || grant.claim().demand().equals(claim.demand()))
                && id.session().equals(claim.id().session());
    }

    /** How many in its queue are in front of one of them. */
    final int inFrontOf(ClaimId claim) {
        int before = 0;
        for (Claim waiting : localQueue) {
            if (waiting.id().equals(claim)) {
                return before;
            }
            before++;
        }
        return before;
    }

    /** Whether the lock may go to the next in its queue: there is one, and others have not waited for too long. */
    final boolean mayBeHandedOver(long now) {
        return !localQueue.isEmpty()
                && new FencingToken(held().token()).next().isPresent()
                && (!contended || quota > 0 || (most > 0 && now - servesUntil < 0));
    }

    /** Passes the lock to the next in its queue, with the next token. */
    final void handOver() {
        Grant last = held();
        grant = new Grant(last.claim(), last.token() + 1, last.since());
        owner = localQueue.remove();
        quota--;
        most--;
    }

    /**
     * Others wait: those in its queue now get their turn first, later ones only for a moment. False if that was known.
     */
    final boolean becomeContended(StoreLockSettings.HandOverLimits bounds, long now) {
        if (contended) {
            return false;
        }
        contended = true;
        quota = Math.min(bounds.queued(), localQueue.size());
        most = bounds.most();
        servesUntil = now + bounds.moment();
        return true;
    }
}

package io.locker.protocol;

import io.locker.api.FencingToken;
import io.locker.api.LockMode;
import io.locker.api.LockName;
import io.locker.statemachine.Claim;
import io.locker.statemachine.ClaimId;
import io.locker.statemachine.Grant;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * One claim of this process in the backend, and the local queue of callers that will receive the lock under that claim.
 *
 * <p>The backend knows the claim by its id for as long as it lasts. Inside the process it belongs to an owner, and
 * passes to the next in its queue with a token greater by one. A subclass adds the state that is specific to one kind
 * of backend.
 */
public abstract class ProcessWideClaim {
    /** The state of a claim. */
    public enum Phase {
        /** The claim is being sent to the backend, or must be sent again. */
        WANTED,
        /** The claim is in the backend's queue. */
        WAITING,
        /** The claim holds the lock. */
        HELD,
        /** The claim is being released or withdrawn. */
        LEAVING
    }

    /**
     * For how many nanoseconds after the grant the lock may be handed over. The backend goes on showing the first
     * owner, so a hold that an operator has had time to see must not pass its grant on.
     */
    static final long LONGEST_SERIES = 500_000_000L;

    final LockName name;
    final ClaimId id;
    final LockOperation.WaitMode waitMode;

    @SuppressWarnings("this-escape") // the queue only stores the reference
    LocalQueue localQueue = new LocalQueue(this);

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
    /** The last reported number of claims ahead of it; -1 before the first report. */
    int position = -1;
    /** The number that it drew; 0 if that is not known for certain. */
    long number;
    /** Its owner has timed out, so it is withdrawn after the next response, unless that response grants it. */
    boolean timeIsUp;
    /** It is leaving only because its owner has timed out, who would still take the lock. */
    boolean acceptsLateGrant;
    /** Others wait behind it. */
    private boolean contended;
    /** The remaining hand-overs to callers that were queued when contention began; valid only while contended. */
    private int quota;
    /** How many hand-overs are left in all; counts only while contended. */
    private int most;
    /** The time until which callers that queued later are also served; valid only while contended. */
    private long servesUntil;

    /** Creates an unsent claim for its first owner. */
    protected ProcessWideClaim(LockName name, Claim owner, LockOperation.WaitMode waitMode) {
        this.name = name;
        this.id = owner.id();
        this.asked = owner;
        this.owner = owner;
        this.waitMode = waitMode;
    }

    /** Returns the name of the lock, or of the first lock if the claim covers several. */
    public final LockName name() {
        return name;
    }

    /** Returns the id by which the backend knows this claim: its first owner's claim id. */
    public final ClaimId id() {
        return id;
    }

    /** Returns the first owner's claim, as it was sent to the backend. */
    public final Claim asked() {
        return asked;
    }

    /** Returns how the claim waits. */
    public final LockOperation.WaitMode waitMode() {
        return waitMode;
    }

    /** Returns the id of the current owner. */
    public final ClaimId owner() {
        return owner.id();
    }

    /** Returns the state of the claim. */
    public final Phase phase() {
        return phase;
    }

    /** Records the place in the queue that the backend has reported. */
    public final void waits(int inFront, long drawn) {
        phase = Phase.WAITING;
        position = inFront;
        number = drawn;
    }

    /** Updates the number of claims ahead of this claim. */
    public final void moveTo(int inFront) {
        position = inFront;
    }

    /** Returns the last reported number of claims ahead of this claim. */
    public final int inFront() {
        return Math.max(0, position);
    }

    /** Returns the time at which the client received the grant. */
    public final long grantedAt() {
        return grantedAt;
    }

    /** Returns the grant with the token of the current owner; valid only while the claim holds the lock. */
    public final Grant held() {
        return Objects.requireNonNull(grant);
    }

    /** Records a change of mode; a downgrade keeps the token that hand-overs have raised. */
    public final void convert(Grant converted) {
        grant = converted.withTokenAtLeast(held().token());
    }

    /** Returns this claim as {@code key=value} fields for a message. */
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

    /** Whether another claim requests the same, and may join the local queue of this claim. */
    final boolean mayBeJoinedBy(Claim claim) {
        return waitMode == LockOperation.WaitMode.QUEUE
                && phase != Phase.LEAVING
                && converting == null
                && owner.demand().equals(claim.demand())
                && (grant == null || grant.claim().demand().equals(claim.demand()))
                && id.session().equals(claim.id().session());
    }

    /**
     * Whether the local queue has a next caller, the grant is young, and other processes have not waited too long for a
     * hand-over.
     */
    final boolean mayBeHandedOver(long now) {
        return !localQueue.isEmpty()
                && now - grantedAt < LONGEST_SERIES
                && new FencingToken(held().token()).next().isPresent()
                && (!contended || quota > 0 || (most > 0 && now - servesUntil < 0));
    }

    /** Passes the lock to the next in its queue, with the next token. */
    final void handOver() {
        Grant last = held();
        grant = new Grant(last.claim(), last.token() + 1, last.since());
        owner = Objects.requireNonNull(localQueue.poll());
        quota--;
        most--;
    }

    /**
     * Records that other processes are waiting: callers already in the local queue go first, later ones only for a
     * short time. Returns false if the claim was already contended.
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

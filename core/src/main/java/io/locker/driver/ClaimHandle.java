package io.locker.driver;

import io.locker.api.LockException;
import io.locker.api.LockName;
import io.locker.protocol.ClaimPhase;
import io.locker.protocol.ClaimUpdate;
import io.locker.protocol.LockOperation;
import io.locker.statemachine.ClaimId;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Connects one claim to its driver, and routes the claim's updates to its one <i>owner</i>: first the acquire, then the
 * hold. Updates arrive under the driver's mutex, so the owner must not block, and the futures completed here are never
 * exposed to the program.
 */
public final class ClaimHandle {
    private final ClaimId id;
    private final LockName name;
    private final ClaimDriver driver;
    private final @Nullable SessionDriver session;
    private final CompletableFuture<ClaimUpdate> end = new CompletableFuture<>();
    private volatile BiConsumer<ClaimHandle, ClaimUpdate> owner;
    private volatile ClaimPhase phase = ClaimPhase.PENDING;
    private boolean releasing;
    private volatile ClaimUpdate.@Nullable Queued queuePosition;
    private volatile @Nullable CompletableFuture<ClaimUpdate> conversion;
    private volatile @Nullable CompletableFuture<ClaimUpdate> attachment;

    ClaimHandle(
            ClaimId id,
            LockName name,
            ClaimDriver driver,
            @Nullable SessionDriver session,
            BiConsumer<ClaimHandle, ClaimUpdate> owner) {
        this.id = id;
        this.name = name;
        this.driver = driver;
        this.session = session;
        this.owner = owner;
    }

    public ClaimId id() {
        return id;
    }

    public LockName name() {
        return name;
    }

    public ClaimDriver driver() {
        return driver;
    }

    /** Returns the claim's session. A break at a service has none, and this method must not be called for it. */
    public SessionDriver session() {
        return Objects.requireNonNull(session);
    }

    boolean belongsTo(SessionDriver other) {
        return session == other;
    }

    /** Returns whether the claim has been granted or has ended without a grant. */
    public boolean isAnswered() {
        return phase != ClaimPhase.PENDING;
    }

    /** Returns a future that completes when the backend has recorded the release, or the claim has otherwise ended. */
    public CompletableFuture<ClaimUpdate> end() {
        return end;
    }

    public ClaimUpdate.@Nullable Queued queuePosition() {
        return queuePosition;
    }

    /** Returns whether the claim waited in the backend's queue, and not only behind a thread of this process. */
    public boolean queuedAtBackend() {
        ClaimUpdate.Queued queued = queuePosition;
        return queued != null && queued.number() != 0;
    }

    /** Passes a granted claim to its hold, which then receives the updates about contention and loss. */
    public void passTo(BiConsumer<ClaimHandle, ClaimUpdate> hold) {
        owner = hold;
    }

    /**
     * Queues the release of the grant, to be sent by the next thread that drives. Only the first call has an effect.
     */
    public void release(long lingerMicros) {
        driver.want(new LockOperation.Release(id, lingerMicros));
    }

    /**
     * Returns whether to submit an operation. Any that follows the release would end the claim here before the backend
     * has that release. Requires the driver's mutex.
     */
    boolean admit(LockOperation operation) {
        if (releasing) {
            return false;
        }
        releasing = operation instanceof LockOperation.Release;
        return true;
    }

    /** Sends the queued operations, and waits until the claim ends or the deadline passes. */
    public void awaitEnd(CallDeadline deadline) {
        driver.drive(end::isDone, deadline::isTooLateToSend);
        deadline.await(end);
    }

    /**
     * Sends an operation that changes the hold, and returns a future of its result. At most one attachment or
     * settlement may be pending, in addition to one change of mode, because updates do not identify their operation.
     */
    public CompletableFuture<ClaimUpdate> change(LockOperation operation) {
        CompletableFuture<ClaimUpdate> pending = new CompletableFuture<>();
        if (operation instanceof LockOperation.Convert) {
            conversion = pending;
        } else {
            attachment = pending;
        }
        if (end.isDone()) {
            pending.complete(end.join());
        } else {
            driver.want(operation);
        }
        return pending;
    }

    /** Fails the acquire of a claim whose withdrawal the backend has not confirmed. */
    public void failWait(LockException why) {
        if (!isAnswered()) {
            owner.accept(this, new ClaimUpdate.Failed(id, why));
        }
    }

    /** Completes the pending changes with the update that has ended the hold. */
    public void endChanges(ClaimUpdate update) {
        complete(conversion, update);
        complete(attachment, update);
    }

    private static void complete(@Nullable CompletableFuture<ClaimUpdate> pending, ClaimUpdate update) {
        if (pending != null) {
            pending.complete(update);
        }
    }

    /** Dispatches an update, and returns whether it was the last one. */
    boolean dispatch(ClaimUpdate update) {
        ClaimPhase before = phase;
        ClaimPhase after = before.after(update);
        phase = after;
        if (update instanceof ClaimUpdate.Queued queued) {
            queuePosition = queued;
        }
        boolean contended = update instanceof ClaimUpdate.Contended;
        if (before == ClaimPhase.PENDING ? !contended : contended || update instanceof ClaimUpdate.Lost) {
            owner.accept(this, update);
        } else if (before.completesChange(update)) {
            complete(changed(update), update);
        }
        if (after == ClaimPhase.ENDED) {
            end.complete(update); // first, so that a concurrent change either sees the end or is found here
            endChanges(update);
        }
        return after == ClaimPhase.ENDED;
    }

    /** Returns the future that an update completes. A failure is attributed to a pending attachment first. */
    private @Nullable CompletableFuture<ClaimUpdate> changed(ClaimUpdate update) {
        CompletableFuture<ClaimUpdate> attaching = attachment;
        return switch (update) {
            case ClaimUpdate.Converted _, ClaimUpdate.Busy _ -> conversion;
            case ClaimUpdate.Done _ -> attaching;
            case ClaimUpdate.Granted _,
                    ClaimUpdate.Queued _,
                    ClaimUpdate.Refused _,
                    ClaimUpdate.Failed _,
                    ClaimUpdate.Released _,
                    ClaimUpdate.Withdrawn _,
                    ClaimUpdate.Settled _,
                    ClaimUpdate.Lost _,
                    ClaimUpdate.Contended _ -> attaching == null || attaching.isDone() ? conversion : attaching;
        };
    }
}

package io.locker.hold;

import io.locker.api.Loss;
import io.locker.driver.ClaimHandle;
import io.locker.driver.HoldListener;
import io.locker.protocol.ClaimUpdate;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Forwards the events of one grant to its current hold. A change of mode replaces the hold, but this object stays
 * registered with the session and the claim, so neither can miss the grant between two holds.
 *
 * <p>An event is recorded before it is forwarded, and a new hold becomes current before the record is read. A
 * concurrent event therefore reaches the new hold on at least one of the two threads.
 */
final class HeldGrant implements HoldListener {
    private final AtomicReference<@Nullable Cause> loss = new AtomicReference<>();
    private volatile ClientHold current;
    private volatile boolean contended;

    private record Cause(Loss.Reason reason, String detail) {}

    HeldGrant(ClientHold first) {
        current = first;
    }

    ClientHold current() {
        return current;
    }

    /** Makes a hold the current one, and repeats the events that it has missed. Must precede any use of that hold. */
    void passTo(ClientHold successor) {
        current = successor;
        Cause cause = loss.get();
        if (cause != null) {
            successor.onLoss(cause.reason, cause.detail);
        } else if (contended) {
            successor.onContention();
        }
    }

    /** Forgets the waiters reported so far, because a downgrade may admit them. */
    void forgetContention() {
        contended = false;
    }

    @Override
    public void lose(Loss.Reason reason, String detail) {
        loss.compareAndSet(null, new Cause(reason, detail));
        Cause first = Objects.requireNonNull(loss.get());
        current.onLoss(first.reason, first.detail);
    }

    void onUpdate(ClaimHandle from, ClaimUpdate update) {
        if (update instanceof ClaimUpdate.Lost lost) {
            current.loseGrant(lost.reason(), lost.detail());
        } else {
            contended = true;
            current.onContention();
        }
    }
}

package io.locker.internal.holding;

import io.locker.api.AcquireOptions;
import io.locker.api.Hold;
import io.locker.api.LockMode;
import io.locker.api.NotPermittedException;
import java.time.Duration;
import java.util.Optional;

/** A hold as an annotated method gets it. A change of mode would make a new hold, which nobody would release. */
public abstract class FixedModeHold implements ForwardingHold {
    private final Hold hold;

    protected FixedModeHold(Hold hold) {
        this.hold = hold;
    }

    /** Returns the exception for a change of mode. */
    protected abstract NotPermittedException refusal();

    @Override
    public final Hold delegate() {
        return hold;
    }

    @Override
    public final void extend(Duration maxHold, Duration holdAtLeast) {
        hold.extend(maxHold, holdAtLeast);
    }

    @Override
    public final Hold upgrade(AcquireOptions options) {
        throw refusal();
    }

    @Override
    public final Optional<Hold> tryUpgrade() {
        throw refusal();
    }

    @Override
    public final Hold downgrade(LockMode mode) {
        throw refusal();
    }

    @Override
    public final String toString() {
        return hold.toString();
    }
}

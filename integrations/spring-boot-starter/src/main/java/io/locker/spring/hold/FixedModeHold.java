package io.locker.spring.hold;

import io.locker.api.AcquireOptions;
import io.locker.api.Hold;
import io.locker.api.LockMode;
import io.locker.api.NotPermittedException;
import io.locker.api.Release;
import io.locker.internal.holding.ForwardingHold;
import io.locker.spring.Locked;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** A hold as a {@link Locked} method gets it. A change of mode would make a new hold, which nobody would release. */
public final class FixedModeHold implements ForwardingHold {
    private final Hold hold;

    public FixedModeHold(Hold hold) {
        this.hold = hold;
    }

    @Override
    public Hold delegate() {
        return hold;
    }

    @Override
    public void extend(Duration maxHold, Duration holdAtLeast) {
        hold.extend(maxHold, holdAtLeast);
    }

    @Override
    public Hold upgrade(AcquireOptions options) {
        throw refusal();
    }

    @Override
    public Optional<Hold> tryUpgrade() {
        throw refusal();
    }

    @Override
    public Hold downgrade(LockMode mode) {
        throw refusal();
    }

    private NotPermittedException refusal() {
        return new NotPermittedException(
                "The hold of a @Locked method cannot change its mode; use the Locker bean instead. name=" + name(),
                null);
    }

    @Override
    public Release release() {
        return hold.release();
    }

    @Override
    public CompletableFuture<Release> releaseAsync() {
        return hold.releaseAsync();
    }

    @Override
    public void close() {
        hold.close();
    }

    @Override
    public String toString() {
        return hold.toString();
    }
}

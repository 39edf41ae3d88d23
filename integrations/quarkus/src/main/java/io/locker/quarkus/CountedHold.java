package io.locker.quarkus;

import io.locker.api.AcquireOptions;
import io.locker.api.Hold;
import io.locker.api.LockMode;
import io.locker.api.NotPermittedException;
import io.locker.api.Release;
import io.locker.internal.holding.ForwardingHold;
import io.locker.internal.holding.RunningCalls;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A hold that calls and transactions share; the last of them releases it. The application can neither release it nor
 * change its mode, because they all rely on it.
 */
final class CountedHold implements ForwardingHold {
    private final Hold hold;
    private final RunningCalls.Call call;
    private final AtomicInteger users = new AtomicInteger(1);

    CountedHold(Hold hold, RunningCalls.Call call) {
        this.call = call;
        this.hold = hold;
    }

    /** Adds a user, or returns false if the last one has left. A transaction can end on another thread at any time. */
    boolean enter() {
        return users.getAndUpdate(count -> count == 0 ? 0 : count + 1) > 0;
    }

    void leave() {
        if (users.decrementAndGet() == 0) {
            try (call) {
                hold.close();
            }
        }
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

    @Override
    public Release release() {
        throw refusal();
    }

    @Override
    public CompletableFuture<Release> releaseAsync() {
        return CompletableFuture.failedFuture(refusal());
    }

    /** Does nothing, because this method must not throw. */
    @Override
    public void close() {}

    private NotPermittedException refusal() {
        return new NotPermittedException(
                "A @Locked method cannot release its hold or change its mode; use the Locker bean instead. name="
                        + name(),
                null);
    }

    @Override
    public String toString() {
        return hold.toString();
    }
}

package io.locker.views;

import io.locker.api.AcquireOptions;
import io.locker.api.Hold;
import io.locker.api.Leadership;
import io.locker.api.LockMode;
import io.locker.api.Release;
import io.locker.internal.holding.ForwardingHold;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * A hold that Locker owns and shows to a leader's body or a merge point's worker. Locker releases it after that code
 * has returned. A batch counts only if its hold outlasts it, so a worker that could end the hold would get the same
 * operations again indefinitely.
 *
 * @param leadership the leadership that a release gives up; null for a worker, whose release does nothing
 */
public record ManagedHold(Hold delegate, @Nullable Leadership leadership) implements ForwardingHold {

    private IllegalStateException refused() {
        String sentence = leadership == null
                ? "A worker's hold is managed by its merge point and does not support this operation."
                : "A leader's hold is managed by its election and does not support this operation.";
        return new IllegalStateException(sentence + " name=" + name() + " token=" + token());
    }

    @Override
    public void attach(String text, Duration keepFor) {
        if (leadership != null) {
            throw refused();
        }
        delegate.attach(text, keepFor);
    }

    @Override
    public void extend(Duration maxHold, Duration holdAtLeast) {
        if (leadership == null) {
            delegate.extend(maxHold, holdAtLeast);
        } else {
            ForwardingHold.super.extend(maxHold, holdAtLeast);
        }
    }

    @Override
    public Hold upgrade(AcquireOptions options) {
        throw refused();
    }

    @Override
    public Optional<Hold> tryUpgrade() {
        throw refused();
    }

    @Override
    public Hold downgrade(LockMode mode) {
        throw refused();
    }

    @Override
    public Release release() {
        boolean held = delegate.isValid();
        close();
        return held ? Release.RELEASED : Release.ALREADY_LOST;
    }

    @Override
    public CompletableFuture<Release> releaseAsync() {
        return CompletableFuture.completedFuture(release());
    }

    @Override
    public void close() {
        if (leadership != null) {
            leadership.resign();
        }
    }

    @Override
    public String toString() {
        return delegate.toString();
    }
}

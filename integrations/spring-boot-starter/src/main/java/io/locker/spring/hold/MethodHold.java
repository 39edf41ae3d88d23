package io.locker.spring.hold;

import io.locker.api.Hold;
import io.locker.api.NotPermittedException;
import io.locker.api.Release;
import io.locker.internal.holding.FixedModeHold;
import io.locker.spring.Locked;
import java.util.concurrent.CompletableFuture;

/** A hold as a {@link Locked} method gets it, which may release it early. */
public final class MethodHold extends FixedModeHold {
    public MethodHold(Hold hold) {
        super(hold);
    }

    @Override
    protected NotPermittedException refusal() {
        return new NotPermittedException(
                "The hold of a @Locked method cannot change its mode; use the Locker bean instead. name=" + name(),
                null);
    }

    @Override
    public Release release() {
        return delegate().release();
    }

    @Override
    public CompletableFuture<Release> releaseAsync() {
        return delegate().releaseAsync();
    }

    @Override
    public void close() {
        delegate().close();
    }
}

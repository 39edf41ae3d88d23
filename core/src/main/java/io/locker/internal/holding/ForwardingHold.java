package io.locker.internal.holding;

import io.locker.api.FencingToken;
import io.locker.api.Hold;
import io.locker.api.LockInfo;
import io.locker.api.LockMode;
import io.locker.api.LockName;
import io.locker.api.Loss;
import io.locker.api.NotPermittedException;
import io.locker.internal.work.WatchedHold;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * A view of another hold, which forwards queries and callbacks to it. Whether a view may extend, convert or release
 * that hold differs from view to view, so those methods are not forwarded.
 */
public interface ForwardingHold extends Hold, WatchedHold.View {

    @Override
    default LockName name() {
        return delegate().name();
    }

    @Override
    default LockMode mode() {
        return delegate().mode();
    }

    @Override
    default FencingToken token() {
        return delegate().token();
    }

    @Override
    default String session() {
        return delegate().session();
    }

    @Override
    default boolean isValid() {
        return delegate().isValid();
    }

    @Override
    default Duration remaining() {
        return delegate().remaining();
    }

    @Override
    default void check() {
        delegate().check();
    }

    /** Refuses, unless the view overrides this method. */
    @Override
    default void extend(Duration maxHold, Duration holdAtLeast) {
        throw new NotPermittedException(
                "Only the hold of a single lock or semaphore can be extended. name=" + name(), null);
    }

    @Override
    default CompletableFuture<Loss> lost() {
        return delegate().lost();
    }

    @Override
    default void onDanger(Duration before, Runnable act) {
        delegate().onDanger(before, act);
    }

    @Override
    default void onContended(Runnable act) {
        delegate().onContended(act);
    }

    @Override
    default void attach(String text, Duration keepFor) {
        delegate().attach(text, keepFor);
    }

    @Override
    default Optional<LockInfo.AttachedValue> attached() {
        return delegate().attached();
    }
}

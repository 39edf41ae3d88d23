package io.locker.testsupport.migration;

import io.locker.Locker;
import io.locker.api.Hold;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Another process that wants the same locks.
 *
 * @param tryTake takes the named lock if it is free, and returns its release
 * @param breakLock takes the named lock away from its holder, as an operator or a failover would
 */
public record Rival(Function<String, Optional<Runnable>> tryTake, Consumer<String> breakLock) {

    /**
     * Returns a rival on Locker.
     *
     * @param holder the client whose locks are broken. It breaks them itself, and so knows of the loss at once
     */
    public static Rival onLocker(Function<String, Optional<Hold>> tryAcquire, Locker holder) {
        return new Rival(
                name -> tryAcquire.apply(name).map(hold -> hold::close),
                name -> holder.lock(name).breakHolds("The test broke the lock."));
    }

    /** Returns whether the rival can take the lock, which it then releases. */
    boolean getsIn(String name) {
        Optional<Runnable> release = tryTake.apply(name);
        release.ifPresent(Runnable::run);
        return release.isPresent();
    }
}

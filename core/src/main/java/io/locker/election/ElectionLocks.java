package io.locker.election;

import io.locker.api.AcquireOptions;
import io.locker.api.Hold;
import io.locker.api.LockInfo;
import io.locker.api.LockName;
import io.locker.api.LockObserver;
import io.locker.spi.TimeSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** The operations that elections need from a client beyond the public API of a lock. */
public interface ElectionLocks {
    /** Queues a claim in update mode. Does not block. */
    Turn enqueue(LockName name, AcquireOptions options);

    /** Inspects several locks, and returns the results in the same order. */
    List<LockInfo> inspectAll(List<LockName> names);

    /** Returns the clock by which the client's threads wait for each other. */
    TimeSource threadTime();

    boolean isClosed();

    /** Returns the name under which others see the client. */
    String holder();

    /** Passes an event to each of the client's observers, on the one thread that it reserves for them. */
    void notifyObservers(Consumer<LockObserver> event);

    /**
     * A queued claim.
     *
     * @param granted completes on an internal thread, so that a program's slow callback cannot delay a leader
     * @param withdraw fails the future unless the lock has been granted; may block
     * @param lastFailure returns the backend failure that the claim is currently retrying
     */
    record Turn(CompletableFuture<Hold> granted, Runnable withdraw, Supplier<Optional<RuntimeException>> lastFailure) {}
}

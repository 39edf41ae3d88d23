package io.locker.jobs.history;

import io.locker.api.AcquireOptions;
import io.locker.api.DistributedLock;
import io.locker.api.Hold;
import io.locker.api.LockName;
import io.locker.api.LockStatus;
import io.locker.internal.store.ValueSwap;
import io.locker.spi.Capabilities;
import io.locker.spi.Capability;
import io.locker.spi.TimeSource;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** What jobs need of their client. */
public interface JobClient {

    /** Returns an exclusive lock. */
    DistributedLock lock(LockName name);

    /** Tries a shared hold for the client's own use. Neither observers nor the log hear of it. */
    Optional<Hold> tryShare(LockName name, String purpose);

    /** Reads a lock for a change of its value. A backend without swaps returns empty, and sends no request. */
    Optional<ValueSwap.Reading> readForSwap(LockName name);

    /** Sends a swap, unless an attach would refuse its value. Returns whether the store has confirmed it. */
    boolean send(LockName name, ValueSwap swap, String text, Duration keepFor);

    /** Reads a lock that another client has just used, if that makes the next claim cheaper. */
    void prepareClaim(LockName name);

    /** Returns the time after which a request gives up. */
    Duration requestTimeout();

    /** Reads locks with the liveness of their sessions. */
    List<LockStatus> statusOf(List<LockName> names);

    /** Waits until each session of a lock is known to be alive or dead, and returns whether one was dead. */
    boolean expireDeadSessions(LockName name) throws InterruptedException;

    Capabilities capabilities();

    /** Returns the name of the client, as shown to other clients. */
    String holder();

    /** Returns the options for a lock that is held only briefly. */
    AcquireOptions briefWait();

    /** Returns whether what an outage has interrupted goes on in the background, instead of failing at once. */
    boolean retriesOutages();

    /** Returns the backlog that all jobs of the client share. */
    JobBacklog backlog();

    /** Returns the monotonic clock. */
    TimeSource time();

    /** Says whether the loss of a hold is logged. It threatens no work before the work begins, or after it ends. */
    void logLossOf(Hold hold, boolean logged);

    /** Releases a hold after a request has failed. The caller does not wait for the backend a second time. */
    default void releaseInOutage(Hold hold) {
        if (retriesOutages()) {
            CompletableFuture<?> _ = hold.releaseAsync();
        } else {
            hold.close();
        }
    }

    /** Offers a {@link SideRequest} to another thread, or does nothing. */
    void runBeside(Runnable request);

    /** Returns whether the backend knows the age of a value, and can let it expire. */
    default boolean backendHasClock() {
        return capabilities().has(Capability.STORE_TIME);
    }

    /** Returns the time that has passed since a reading of {@link #time()}. */
    default Duration since(long nanos) {
        return Duration.ofNanos(time().nanos() - nanos);
    }
}

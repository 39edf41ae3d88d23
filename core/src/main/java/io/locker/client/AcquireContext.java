package io.locker.client;

import io.locker.api.LockName;
import io.locker.hold.HoldContext;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The state that the acquires of one client share.
 *
 * @param backend opens their sessions
 * @param paused the attempts that have no claim at the backend, so that closing the client must end them
 * @param backlog keeps excess waiters out of a store; null on other backends
 * @param timeouts describes the locks at which waits have timed out
 * @param deadHolderCheckNanos how long a waiter needs to detect a dead holder; 0 if the backend does that itself
 * @param usesKeptGrant whether a hold of this client uses a kept grant of a lock, so that a recall is of no use
 */
record AcquireContext(
        HoldContext holds,
        ClientBackend backend,
        Set<AcquireAttempt> paused,
        @Nullable WaiterBacklog backlog,
        TimeoutSnapshots timeouts,
        long deadHolderCheckNanos,
        Predicate<LockName> usesKeptGrant) {}

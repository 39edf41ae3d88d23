package io.locker.client;

import io.locker.api.LockException;
import io.locker.api.LockInfo;
import io.locker.api.LockName;
import io.locker.api.LockTimeoutException;
import io.locker.driver.ClaimHandle;
import io.locker.driver.ClientContext;
import io.locker.hold.ClaimWaits;
import io.locker.hold.HoldContext;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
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
        Predicate<LockName> usesKeptGrant) {

    /** Returns the exception for a wait that has ended without a grant of its last claim. May query the backend. */
    LockException timeout(LockName name, @Nullable ClaimHandle sent, Supplier<LockInfo> lock, long startedAt) {
        ClientContext client = holds.client();
        if (sent != null) {
            // A queued claim does not fail with a write that the store refuses.
            backend.refusedGrants()
                    .onFailure(
                            ClaimWaits.recentFailure(client, sent.driver()),
                            client.time().nanos());
        }
        TimeoutSnapshots.Snapshot seen = timeouts.of(name, lock);
        return backend.refusedGrants()
                .explainTimeout(seen.lock(), startedAt - client.requestTimeout().toNanos())
                .map(LockException.class::cast)
                .orElseGet(() -> new LockTimeoutException(seen.lock(), seen.localHolder()));
    }
}

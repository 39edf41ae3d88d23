package io.locker.hold;

import io.locker.api.AcquireOptions;
import io.locker.api.LockName;
import io.locker.driver.ClientContext;
import io.locker.driver.SessionPool;
import io.locker.internal.holding.HoldOrigin;
import io.locker.spi.Capability;
import io.locker.statemachine.Grant;

/**
 * The state that the holds of one client share.
 *
 * @param sessions the sessions of the client, which {@link ClaimWaits} finds for as long as a hold refers to them
 * @param origin the backend, for guards
 * @param deadlocks tracks which actors hold and wait in the client
 * @param listener learns of contention and losses before the holder does
 */
public record HoldContext(
        ClientContext client,
        SessionPool sessions,
        HoldOrigin origin,
        LocalDeadlockDetector deadlocks,
        GrantListener listener) {

    /** Returns the actor for local deadlock detection; empty if there is none, or the backend detects deadlocks. */
    public String localActor(AcquireOptions options) {
        String actor = options.actor();
        return actor.isEmpty() || client.capabilities().has(Capability.DEADLOCK_SEARCH) ? "" : actor;
    }

    public HoldContext with(GrantListener other) {
        return new HoldContext(client, sessions, origin, deadlocks, other);
    }

    /** Learns what happens to a grant before its holder does. The methods must not block. */
    @FunctionalInterface
    public interface GrantListener {
        /** Called when a claim has queued behind the grant. */
        void contended(LockName name, Grant grant);

        /** Called before the hold records a loss, so the loss has the token that the hold has after this call. */
        default void beforeLoss() {}
    }
}

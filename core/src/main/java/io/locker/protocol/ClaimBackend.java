package io.locker.protocol;

import io.locker.api.LockException;
import io.locker.api.LockName;
import io.locker.api.OutcomeUnknownException;
import io.locker.service.ServiceMessage.LockDetails;
import io.locker.statemachine.Claim;
import io.locker.statemachine.ClaimId;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** The backend-specific part of a {@link ProcessClaimCoordinator}: sends operations, and reports claims' status. */
interface ClaimBackend<C extends ProcessWideClaim> {

    /** Creates a claim with the state that this kind of backend needs. */
    C newClaim(LockName name, Claim first, LockOperation.WaitMode waitMode);

    /** Sends a claim to the backend, or resends it if it has lost its place in the queue. */
    void sendAcquire(C claim);

    /** Sends an owner's operation on its hold. */
    void send(LockOperation operation, C claim, long now);

    /** Sends the withdrawal of a claim on behalf of an owner. */
    void sendWithdraw(ClaimId owner, C claim);

    /** Cancels the unsent acquire of a claim; returns false if the backend may have it, or may receive it later. */
    boolean cancelAcquire(C claim);

    /** Whether the backend may have a claim, or get it later. */
    boolean mayReachBackend(C claim);

    /** Ensures that the next response decides a claim that has timed out; returns false if no response is due. */
    boolean isDecidedSoon(C claim);

    /** Discards the unsent operations of a hold that was lost. */
    void discardUnsent(C claim);

    /** Withdraws what the backend may keep of a claim that has ended here. */
    void clear(C claim);

    /** Cancels all unsent operations of an ended session, and passes each to the consumer with its claim. */
    void cancelUnsentOperations(String session, BiConsumer<LockOperation, ClaimId> taken);

    /** Returns the last known number of claims ahead of a claim at the backend. */
    int inFrontOf(C claim);

    LockDetails lockDetails(C claim, long now);

    /** Whether others wait at the backend for the lock of a claim. */
    boolean isContended(C claim, long now);

    /** Whether a kept grant may be the only obstacle to a claim. */
    boolean mayBeKept(C claim);

    /** Whether a claim has its own place in the queue, which no other caller in this process shares. */
    default boolean needsOwnQueueEntry(Claim claim) {
        return !claim.together().isEmpty()
                || claim.carriesWork()
                || claim.origin().isKept();
    }

    /** Returns why a claim that has lost its place in the queue must not queue again; null if it may. */
    default @Nullable LockException requeueRefusal(C claim) {
        return claim.asked.carriesWork()
                ? new OutcomeUnknownException(
                        "The backend no longer has the claim, and a holder may have done its work. " + claim.fields(),
                        null)
                : null;
    }
}

package io.locker.protocol;

import io.locker.api.LockException;
import io.locker.api.LockName;
import io.locker.api.OutcomeUnknownException;
import io.locker.service.ServiceMessage.LockDetails;
import io.locker.statemachine.Claim;
import io.locker.statemachine.ClaimId;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * What a {@link ProcessClaimCoordinator} has to know of the backend where claims are made: how to send something there,
 * and how claims stand there.
 *
 * @param <C> a claim with what this kind of backend has to know of it
 */
interface ClaimBackend<C extends ProcessWideClaim> {

    /** Makes a claim with what this kind of backend has to know of it. */
    C newClaim(LockName name, Claim first, LockOperation.WaitMode waitMode);

    /** Sends what brings a claim to the backend, also once more if its place in the queue is gone. */
    void sendAcquire(C claim);

    /** Sends what an owner wants of its hold. */
    void send(LockOperation operation, C claim, long now);

    /** Sends for an owner that a claim is to be gone. */
    void sendWithdraw(ClaimId owner, C claim);

    /** Takes back what would bring a claim to the backend; false if the backend may have it, or get it later. */
    boolean takeBack(C claim);

    /** Whether the backend may have a claim, or get it later. */
    boolean mayBeThere(C claim);

    /** Sees to it that the next answer decides about a claim whose time is up; false if none is due. */
    boolean isDecidedSoon(C claim);

    /** A hold is lost: what its owner still wanted of it is not sent. */
    void sendNoMore(C claim);

    /** Withdraws what the backend may keep of a claim that has ended here. */
    void clear(C claim);

    /**
     * Takes back all that was to be sent for a session, which is over, and hands out what it was and for which claim.
     */
    void takeBackAll(String session, BiConsumer<LockOperation, ClaimId> taken);

    /** How many claims are in front of one at the backend, as far as is known. */
    int inFrontOf(C claim);

    /** What else there is to know about the lock of a claim. */
    LockDetails surroundings(C claim, long now);

    /** Whether others wait at the backend for the lock of a claim. */
    boolean isContended(C claim, long now);

    /** Whether a kept grant may be all that is in the way of a claim. */
    boolean mayBeKept(C claim);

    /** Whether a claim has a place of its own, so that nobody in this process queues behind it. */
    default boolean standsAlone(Claim claim) {
        return !claim.together().isEmpty()
                || claim.carriesWork()
                || claim.origin().isKept();
    }

    /** Why a claim does not go to the end of the queue if its place there is gone; null if it does. */
    default @Nullable LockException whyNotAgain(C claim) {
        return claim.asked.carriesWork()
                ? new OutcomeUnknownException(
                        "The claim is not where it was sent, and a holder may have done its work. " + claim.fields(),
                        null)
                : null;
    }
}

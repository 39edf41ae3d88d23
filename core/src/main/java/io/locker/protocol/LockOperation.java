package io.locker.protocol;

import io.locker.api.LockMode;
import io.locker.statemachine.Claim;
import io.locker.statemachine.ClaimId;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/**
 * An operation that a caller in this process requests on one lock. Its result is a {@link ClaimUpdate} for the same
 * claim.
 */
public sealed interface LockOperation {
    ClaimId id();

    /** Returns whether the operation ends its claim. A client never gives up on such an operation. */
    default boolean endsClaim() {
        return switch (this) {
            case Withdraw _, Release _ -> true;
            case Acquire _, Convert _, Attach _, Settle _, BreakHolds _ -> false;
        };
    }

    /** The way in which a claim waits. */
    enum WaitMode {
        /** The claim does not wait: it is granted immediately or not at all. */
        TRY,
        /**
         * The claim queues; an exclusive claim may wait behind another claim of this process, and receive the lock by a
         * local hand-over.
         */
        QUEUE,
        /**
         * The claim queues, and a store wakes the holder even if other claims are already waiting. Used for claims that
         * carry work.
         */
        ANNOUNCED,
        /** The claim queues with its own place in the backend. */
        TICKET
    }

    /**
     * An operation that acquires the lock, with a claim whose id was never used before. An exclusive claim that waits
     * in the queue may carry work: if a holder does that work, the claim ends with {@link ClaimUpdate.Settled} and
     * without the lock. The work is done at most once: a claim that may have been seen and can no longer be found is
     * not sent again, and fails with an unknown outcome.
     */
    record Acquire(Claim claim, WaitMode waitMode) implements LockOperation {
        @Override
        public ClaimId id() {
            return claim.id();
        }
    }

    /**
     * An operation that withdraws a claim, or releases it if it has been granted in the meantime.
     *
     * @param unlessGranted whether the claim has timed out, but its owner still accepts a grant in the first response
     */
    record Withdraw(ClaimId id, boolean unlessGranted) implements LockOperation {

        /** Creates an unconditional withdrawal. */
        public Withdraw(ClaimId id) {
            this(id, false);
        }
    }

    /**
     * An operation that releases a hold.
     *
     * @param lingerMicros how much longer the lock stays taken, in microseconds; 0 to free it now
     */
    record Release(ClaimId id, long lingerMicros) implements LockOperation {}

    /**
     * An operation that changes the mode of a hold.
     *
     * @param mode the requested mode; the current mode cancels a pending change
     * @param waitMode {@link WaitMode#TRY} to change the mode immediately or not at all, which also cancels a pending
     *     change; any other value to wait
     */
    record Convert(ClaimId id, LockMode mode, WaitMode waitMode) implements LockOperation {

        /** Creates an operation that waits for the given mode. */
        public Convert(ClaimId id, LockMode mode) {
            this(id, mode, WaitMode.QUEUE);
        }
    }

    /**
     * An operation by which a holder attaches a value to the lock.
     *
     * @param keepMicros how long to keep the value, in microseconds; 0 for as long as the lock has a holder or a waiter
     */
    record Attach(ClaimId id, String text, long keepMicros) implements LockOperation {}

    /**
     * An operation that delivers results to waiting claims whose work the holder {@code id} has performed for them.
     * Those claims stop waiting; claims that are no longer waiting are skipped.
     *
     * @param unlessOthersWait whether to withhold the results if another claim may be waiting with work. Only a store
     *     can ensure that none is. {@link ClaimUpdate.Done#heldBack} reports whether they were withheld
     */
    record Settle(ClaimId id, Map<ClaimId, String> results, boolean unlessOthersWait) implements LockOperation {
        /** Copies the results, in the order of the claims. */
        public Settle {
            results = Collections.unmodifiableSortedMap(new TreeMap<>(results));
        }
    }

    /**
     * An operation that breaks all holds.
     *
     * @param id the id of this operation, which does not denote a claim
     * @param token the token that one of the grants must have; 0 for any
     */
    record BreakHolds(ClaimId id, String by, String reason, long token) implements LockOperation {
        /** Returns the update that completes this operation, given whether the backend found a grant to end. */
        public ClaimUpdate done(boolean found) {
            return new ClaimUpdate.Done(id, token != 0 && !found);
        }
    }
}

package io.locker.tableclient;

import io.locker.api.LockName;
import io.locker.protocol.LockOperation;
import io.locker.protocol.ProcessWideClaim;
import io.locker.service.ServiceMessage.LockDetails;
import io.locker.statemachine.Claim;
import io.locker.statemachine.LockAttachment;
import io.locker.statemachine.Reply;
import io.locker.tableclient.PendingRequests.PendingRequest;
import org.jspecify.annotations.Nullable;

/** A claim of this process in a lock table. */
final class TableClaim extends ProcessWideClaim {
    /** The claim's acquire request; null once it has been answered. */
    @Nullable
    PendingRequest acquire;
    /** Whether the acquire took effect, and its reply arrived after the withdrawal was requested. */
    boolean cameWhileLeaving;
    /** Whether an abandoned upgrade or downgrade may have taken effect. */
    boolean mayBeConverted;

    /** The revision that this claim's next grant or upgrade must exceed; otherwise the backend has lost data. */
    long floor;
    /** The details of the lock that a service reported last. */
    private @Nullable LockDetails told;

    private long toldAt;

    /** When the last acquire that has been answered was first sent. */
    private long askedAt;
    /** The table's time at which that acquire was queued: 0 if the service did not say, and null if it was not. */
    private @Nullable Long queuedAt;

    TableClaim(LockName name, Claim first, LockOperation.WaitMode waitMode) {
        super(name, first, waitMode);
    }

    /** Records the answer to the claim's acquire, which the table gave at the given time in microseconds. */
    void answered(PendingRequest request, Reply reply, long tableTime) {
        acquire = null;
        askedAt = request.firstSentAt;
        queuedAt = reply instanceof Reply.Queued ? tableTime : null;
    }

    /**
     * Returns the time from the table's grant until now, in microseconds, as the table needs it for a minimum hold
     * time.
     *
     * <p>The first owner's minimum counts from the table's grant, so the time that the grant took to arrive is left
     * out. A later owner may have asked only after that grant, so its figure must not be too low: it counts from the
     * sending of the acquire, less the time that the claim spent in the table's queue.
     */
    long heldMicros(long now) {
        long sinceArrival = (now - grantedAt()) / 1_000;
        if (owner().equals(id()) || (queuedAt != null && queuedAt == 0)) {
            return sinceArrival;
        }
        long sinceRequest = (now - (acquire == null ? askedAt : acquire.firstSentAt)) / 1_000;
        long inQueue = queuedAt == null ? 0 : Math.max(0, held().since() - queuedAt);
        return Math.max(sinceArrival, sinceRequest - inQueue);
    }

    /** Records the details of the lock that a service has reported, if any. */
    void told(@Nullable LockDetails surroundings, long now) {
        if (surroundings != null) {
            told = surroundings;
            toldAt = now;
        }
    }

    /** Updates the recorded details with a value that the claim's owner has attached. */
    void attached(LockOperation.Attach attach, long now) {
        LockDetails last = told;
        if (last != null) {
            long at = since(last, now);
            long until = attach.keepMicros() == 0 ? 0 : at + attach.keepMicros();
            LockAttachment value = attach.text().isEmpty() ? null : new LockAttachment(attach.text(), at, until);
            told(new LockDetails(last.waiting(), last.drawn(), value, at), now);
        }
    }

    /** Returns the last reported details, with the service's time advanced by the time since that report. */
    LockDetails lockDetails(long now) {
        LockDetails last = told;
        return last == null
                ? LockDetails.UNKNOWN
                : new LockDetails(last.waiting(), last.drawn(), last.attached(), since(last, now));
    }

    private long since(LockDetails last, long now) {
        return last.now() == 0 ? 0 : last.now() + (now - toldAt) / 1_000;
    }
}

package io.locker.protocol;

import io.locker.spi.LockRecord;
import io.locker.statemachine.ClaimId;
import io.locker.statemachine.LockState;
import io.locker.statemachine.StateMachineLimits;
import io.locker.statemachine.UnreadableDataException;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The record that a wake-up carries. If its swap came after the client's last response, it is equivalent to a delayed
 * response to a read: it contains every request for which the client has received a response.
 *
 * <p>When a swap grants a lock to a waiter, the notification that wakes the waiter can carry the lock's new record. The
 * waiter then needs no read, so a hand-over takes one request. That is as safe as a read whose response was delayed,
 * because a notification carries only committed data. Redis publishes it atomically with the write, and PostgreSQL,
 * MongoDB and Kubernetes send it after the commit. The waiter uses the record only if both its revision and its time
 * are later than those of the waiter's last response, and the waiter has no request in flight. A record never extends a
 * lease; only heartbeats do.
 */
public record CarriedRecord(LockRecord record, Inbox inbox) {

    /** How the client gets the inbox of a carried record. */
    public enum Inbox {
        /** The record includes it. */
        INCLUDED,
        /** The client must read it. */
        OMITTED,
        /** The next wake-up carries it. */
        FOLLOWS
    }

    /** Creates a record that no further wake-up follows. */
    public CarriedRecord(LockRecord record, boolean hasInbox) {
        this(record, hasInbox ? Inbox.INCLUDED : Inbox.OMITTED);
    }

    public boolean hasInbox() {
        return inbox == Inbox.INCLUDED;
    }

    /** Whether this is a record that the client has already taken, now with its inbox. */
    boolean addsInboxTo(DecodedRecord last) {
        return hasInbox() && last.hasDocumentOf(record);
    }

    /** Decodes the record as the successor of the last one seen; null if the client must read instead. */
    @Nullable
    DecodedRecord after(DecodedRecord last, Set<String> own, Set<String> dead, StateMachineLimits limits) {
        try {
            DecodedRecord next = last.next(record, dead, limits);
            // Without the inbox, a posted claim would look lost, and a posted withdrawal undone.
            return hasInbox() || claimsOf(own, last.coming()).equals(claimsOf(own, next.written())) ? next : null;
        } catch (UnreadableDataException e) {
            return null; // the read reports it
        }
    }

    /**
     * A record without a document has no revision to compare. The times reveal a swap that a failover has lost: its
     * revision is greater than the one that the new primary showed, but it happened before that response.
     */
    boolean isLaterThan(LockRecord last) {
        return last.revision() != 0 && record.revision() > last.revision() && record.now() >= last.now();
    }

    /**
     * Returns the earliest time on the client's clock at which the swap can have happened. A late wake-up must not make
     * the client underestimate the store's time, from which minimum hold times count.
     */
    long earliestTime(LockRecord last, long lastRequestedAt, long now) {
        return lastRequestedAt + Math.min((now - lastRequestedAt) / 1_000, record.now() - last.now()) * 1_000;
    }

    private static Set<ClaimId> claimsOf(Set<String> sessions, LockState state) {
        Set<ClaimId> own = new HashSet<>();
        for (ClaimId id : state.claims()) {
            if (sessions.contains(id.session())) {
                own.add(id);
            }
        }
        return own;
    }
}

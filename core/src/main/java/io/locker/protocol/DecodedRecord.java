package io.locker.protocol;

import io.locker.api.LockName;
import io.locker.service.ServiceMessage.LockDetails;
import io.locker.spi.LockRecord;
import io.locker.spi.LockRecord.InboxEntry;
import io.locker.statemachine.Grant;
import io.locker.statemachine.InboxRequest;
import io.locker.statemachine.LockDocumentCodec;
import io.locker.statemachine.LockState;
import io.locker.statemachine.OperationContext;
import io.locker.statemachine.Reply;
import io.locker.statemachine.StateMachineLimits;
import io.locker.statemachine.StoredResults;
import java.util.Collections;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;

/**
 * A record, decoded into the states that the lock state machine uses.
 *
 * @param written the authoritative state, as stored in the document; must not be modified
 * @param coming the state after the next write: without dead sessions, with the inbox applied, at the store's current
 *     time. Grants that the document does not have are open. Must not be modified
 * @param hasStaleClaims whether the document has claims of dead sessions, or the inbox has a claim that is refused. A
 *     write that comes later could admit such a claim, although its caller has been told of the refusal
 */
public record DecodedRecord(LockRecord record, LockState written, LockState coming, boolean hasStaleClaims) {

    /**
     * Decodes a record.
     *
     * @param dead the sessions known to be dead, whose claims are omitted from {@code coming}
     * @throws io.locker.statemachine.UnreadableDataException if the record was written by another program, or by a
     *     later version of Locker
     */
    public static DecodedRecord of(LockName name, LockRecord record, Set<String> dead, StateMachineLimits limits) {
        LockState written = record.document() == null
                ? new LockState(name)
                : StoredResults.unpack(
                        LockDocumentCodec.decode(name, record.document(), record.revision(), record.writtenAt()));
        return of(written, record, dead, limits);
    }

    /** Reads the next record of the same lock. A waiter mostly finds the same document, and need not parse it again. */
    DecodedRecord next(LockRecord later, Set<String> dead, StateMachineLimits limits) {
        return hasDocumentOf(later) ? of(written, later, dead, limits) : of(written.name(), later, dead, limits);
    }

    boolean hasDocumentOf(LockRecord other) {
        return other.revision() == record.revision()
                && other.writtenAt() == record.writtenAt()
                && Objects.equals(other.document(), record.document());
    }

    /** Returns the greatest token in the document, which rises with each grant; 0 if nobody holds the lock. */
    long newestToken() {
        long token = 0;
        for (Grant grant : written.grants()) {
            token = Math.max(token, grant.token());
        }
        return token;
    }

    boolean hasHoldersOf(DecodedRecord other) {
        return newestToken() == other.newestToken()
                && written.grants().size() == other.written.grants().size();
    }

    /** Reads a record whose document is already known as {@code written}. */
    static DecodedRecord of(LockState written, LockRecord record, Set<String> dead, StateMachineLimits limits) {
        if (isSettled(written, record, dead)) {
            return new DecodedRecord(record, written, written, false);
        }
        LockState coming = written.copy();
        OperationContext context = OperationContext.atStore(record.now(), limits, record.isPaused());
        coming.advance(context);
        coming.resume(context);
        for (String session : dead) {
            coming.dropSession(session, context);
        }
        boolean hasStaleClaims = !dead.isEmpty() && !Collections.disjoint(written.sessions(), dead);
        for (InboxEntry entry : record.inbox()) {
            InboxRequest request = InboxRequest.decode(entry.request());
            if (!dead.contains(request.id().session())) {
                Reply reply = coming.applyRequest(request, context);
                hasStaleClaims |= reply instanceof Reply.Refused;
            }
        }
        return new DecodedRecord(record, written, coming, hasStaleClaims);
    }

    /** Whether the next write needs to apply only its own operations, as on a lock without waiters. */
    private static boolean isSettled(LockState written, LockRecord record, Set<String> dead) {
        long change = written.nextChange();
        boolean due = change != 0 && change <= record.now();
        return !due && dead.isEmpty() && record.inbox().isEmpty() && !written.hasWithheldGrant();
    }

    /** Returns when the lock next changes without a request, in the store's microseconds; 0 for never. */
    long nextChange() {
        long change = coming.nextChange();
        return record.isPaused() && (change == 0 || change > record.pausedUntil()) ? record.pausedUntil() : change;
    }

    /** Returns the details of the lock as it is written. */
    LockDetails lockDetails() {
        return LockDetails.of(written, record.now());
    }

    /** Whether a write is needed, because a waiter depends on it or stale data would otherwise remain forever. */
    boolean callsForWrite(int longestInbox) {
        return coming.hasOpenGrant()
                || (!record.isEmpty() && coming.isIdle())
                || record.inbox().size() > longestInbox
                || hasStaleClaims;
    }

    /** Returns the sessions that hold the lock once the posted operations are applied. */
    Set<String> holders() {
        Set<String> sessions = new TreeSet<>();
        coming().grants().forEach(grant -> sessions.add(grant.claim().id().session()));
        return sessions;
    }
}

package io.locker.protocol;

import io.locker.api.LockName;
import io.locker.service.ServiceMessage.LockDetails;
import io.locker.spi.LockRecord;
import io.locker.spi.LockRecord.InboxEntry;
import io.locker.statemachine.InboxRequest;
import io.locker.statemachine.LockDocumentCodec;
import io.locker.statemachine.LockState;
import io.locker.statemachine.OperationContext;
import io.locker.statemachine.StateMachineLimits;
import io.locker.statemachine.StoredResults;
import java.util.Collections;
import java.util.Objects;
import java.util.Set;

/**
 * A record as the lock state machine understands it.
 *
 * @param record the record
 * @param written the lock as the document has it: what counts. Not to be changed
 * @param coming the lock as the next write will make it: without the dead, with the inbox, at the store's present time.
 *     Grants that the document does not have are open. Not to be changed
 * @param hasDeadSessions whether the document has claims of sessions that are dead
 */
public record DecodedRecord(LockRecord record, LockState written, LockState coming, boolean hasDeadSessions) {

    /**
     * Reads a record.
     *
     * @param name the lock
     * @param record its record
     * @param dead sessions that are known to be dead; what they have is left out of what is coming
     * @param limits the limits of one lock
     * @return the record as the lock state machine understands it
     * @throws io.locker.statemachine.UnreadableDataException if it was written by something else, or by a later version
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

    /** Reads a record whose document is already known as {@code written}. */
    static DecodedRecord of(LockState written, LockRecord record, Set<String> dead, StateMachineLimits limits) {
        if (isSettled(written, record, dead)) {
            return new DecodedRecord(record, written, written, false);
        }
        LockState coming = written.copy();
        OperationContext context = OperationContext.atStore(record.now(), limits);
        coming.advance(context);
        for (String session : dead) {
            coming.dropSession(session, context);
        }
        for (InboxEntry entry : record.inbox()) {
            InboxRequest request = InboxRequest.decode(entry.request());
            if (!dead.contains(request.id().session())) {
                coming.applyRequest(request, context);
            }
        }
        return new DecodedRecord(
                record, written, coming, !dead.isEmpty() && !Collections.disjoint(written.sessions(), dead));
    }

    /** Whether the next write finds nothing to do but what it carries itself, as with a lock that nobody waits for. */
    private static boolean isSettled(LockState written, LockRecord record, Set<String> dead) {
        long change = written.nextChange();
        boolean due = change != 0 && change <= record.now();
        return !due && dead.isEmpty() && record.inbox().isEmpty();
    }

    /** What else there is to know about the lock as it is written. */
    LockDetails surroundings() {
        return LockDetails.of(written, record.now());
    }

    /** Whether the next write has something to do that somebody waits for, or that would stay behind for ever. */
    boolean callsForWrite(int longestInbox) {
        return coming.hasOpenGrant()
                || (coming.isIdle() && !record.isEmpty())
                || record.inbox().size() > longestInbox
                || hasDeadSessions;
    }
}

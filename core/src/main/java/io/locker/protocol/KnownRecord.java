package io.locker.protocol;

import io.locker.api.LockName;
import io.locker.spi.LockRecord;
import io.locker.statemachine.LockState;
import java.util.Collections;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * What a {@link StoreLockClient} knows of the store: the lock's last record, the dead sessions in it, and the time.
 *
 * <p>Invariant: the predicted state has no claim of a session that is known to be dead. Only the response to one of the
 * client's own requests makes the record {@linkplain #wasRequestedAfter recent} enough for rule 2.
 */
final class KnownRecord {
    private final StoreLockSettings settings;
    private Set<String> dead = Collections.emptySet();

    /** This client's ended sessions that may have left claims. The store may consider them alive a little longer. */
    private Set<String> ended = Collections.emptySet();

    private DecodedRecord decoded;

    /** The number of the last request whose response contained the record; 0 if there was none. */
    private long requestNumber;

    /** The earliest time at which the store can have had the record. */
    private long requestedAt;

    /** A time that the store's clock had not passed at {@link #timeBoundAt}; 0 if the store does not measure it. */
    private long timeBound;

    private long timeBoundAt;

    /** Assumes that the record is absent. */
    KnownRecord(LockName name, StoreLockSettings settings, long now) {
        this.settings = settings;
        decoded = DecodedRecord.of(name, LockRecord.ABSENT, Set.of(), settings.limits());
        requestedAt = now;
    }

    DecodedRecord decoded() {
        return decoded;
    }

    /** Takes the record from the response to a request, and forgets the sessions that have left it. */
    void acceptResponse(LockRecord record, RequestSlot request, @Nullable PlannedWrite planned) {
        requestNumber = request.number();
        requestedAt = request.sentAt();
        LockState own = planned == null ? null : planned.writtenIn(record);
        decoded = own == null
                ? decoded.next(record, dead, settings.limits())
                : DecodedRecord.of(own, record, dead, settings.limits());
        if (!ended.isEmpty()) {
            ended.retainAll(decoded.coming().sessions());
        }
        if (!dead.isEmpty()) {
            dead.retainAll(decoded.written().sessions());
        }
    }

    /** Takes the record from a wake-up, or returns false if the client must read it instead. */
    boolean acceptCarried(CarriedRecord carried, Set<String> ownSessions, long now) {
        DecodedRecord next = carried.after(decoded, ownSessions, dead, settings.limits());
        if (next == null) {
            return false;
        }
        requestedAt = carried.earliestTime(decoded.record(), requestedAt, now);
        decoded = next;
        return true;
    }

    /** Takes the record from a batched read if only the store's time has changed, and returns whether it did. */
    boolean acceptIfUnchanged(LockRecord record, long sentAt) {
        if (!decoded.hasDocumentOf(record) || !decoded.record().inbox().equals(record.inbox())) {
            return false;
        }
        requestedAt = sentAt;
        decoded = decoded.next(record, dead, settings.limits());
        return true;
    }

    boolean wasRequestedAfter(PendingOperation operation) {
        return requestNumber > operation.lastRequestBefore;
    }

    /** Returns whether the record is empty, and that is more than the first assumption. */
    boolean isConfirmedEmpty() {
        return requestNumber != 0 && decoded.record().isEmpty();
    }

    Set<String> deadSessions() {
        return dead;
    }

    /** Leaves the sessions' claims out of the predicted state, so that the next write removes them. */
    void markDead(Set<String> sessions) {
        dead = modifiable(dead);
        dead.addAll(sessions);
        decoded = decoded.next(decoded.record(), dead, settings.limits());
    }

    Set<String> endedSessions() {
        return ended;
    }

    void markEnded(String ownSession) {
        ended = modifiable(ended);
        ended.add(ownSession);
    }

    /** Creates a set only when it gets an element, because most locks never have a dead session. */
    private static Set<String> modifiable(Set<String> sessions) {
        return sessions.isEmpty() ? new TreeSet<>() : sessions;
    }

    void boundStoreTime(long micros, long now) {
        timeBound = micros;
        timeBoundAt = now;
    }

    /** Estimates the store's clock in microseconds. It has advanced since the record was read. */
    long storeTime(long now) {
        return decoded.record().now() + (now - requestedAt) / 1_000;
    }

    /** Returns a time in microseconds that the store's clock has not passed. */
    long latestStoreTime(long now) {
        return timeBound == 0
                ? storeTime(now) + settings.profile().clockUncertainty().toNanos() / 1_000
                : Math.max(decoded.record().now(), timeBound + (now - timeBoundAt) / 1_000);
    }
}

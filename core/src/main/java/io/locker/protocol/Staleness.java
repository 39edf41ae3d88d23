package io.locker.protocol;

/**
 * The reasons why a {@link StoreLockClient} must get the record again before its next poll.
 *
 * <p>Invariant: an unknown outcome stands until a response brings the record (rule 3). A suspected change stands until
 * a request for the record is sent, so a wake-up that arrives during that request causes another.
 */
final class Staleness {
    /** How long requests wait for the wake-up that carries an inbox, which may be lost. */
    private static final long INBOX_TIMEOUT = 1_000_000_000L;

    private boolean outcomeUnknown;
    private boolean changeSuspected;
    private boolean awaitsInbox; // a write that is planned without the inbox could need a second one
    private long inboxDueAt;

    boolean isStale() {
        return outcomeUnknown || changeSuspected || awaitsInbox;
    }

    void onUnknownOutcome() {
        outcomeUnknown = true;
    }

    void onRecordReceived() {
        outcomeUnknown = false;
    }

    boolean isOutcomeUnknown() {
        return outcomeUnknown;
    }

    void suspectChange() {
        changeSuspected = true;
    }

    void onSent(BackendRequest request) {
        changeSuspected &= request instanceof BackendRequest.FindDeadSessions; // all others return the record
    }

    boolean isChangeSuspected() {
        return changeSuspected;
    }

    void onWakeUp() {
        changeSuspected = true;
        awaitsInbox = false;
    }

    /** Notes that the last wake-up has brought the document, so that at most the inbox is missing. */
    void onCarriedRecord(CarriedRecord.Inbox inbox, long now) {
        changeSuspected = inbox == CarriedRecord.Inbox.OMITTED;
        awaitsInbox = inbox == CarriedRecord.Inbox.FOLLOWS;
        inboxDueAt = now + INBOX_TIMEOUT;
    }

    boolean awaitsInbox() {
        return awaitsInbox;
    }

    long inboxDueAt() {
        return inboxDueAt;
    }

    /** Calls for a read of the inbox if its wake-up has not arrived. */
    void stopAwaitingInbox() {
        changeSuspected |= awaitsInbox;
        awaitsInbox = false;
    }
}

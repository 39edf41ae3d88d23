package io.locker.spi;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A snapshot of the data that a store keeps for one lock.
 *
 * @param revision the revision of the write that produced the document; 0 if and only if there is no document.
 *     Revisions are below 2<sup>53</sup> and a later write of the same lock, even after it was removed and created
 *     again, has a greater one
 * @param writtenAt the store's time of that write, in microseconds; 0 if there is no document or the store has no clock
 * @param document the encoded lock, or null if there is none
 * @param inbox the posted requests that the document does not include yet, in order of arrival
 * @param now the store's time of this response, in microseconds; 0 if it has no clock
 * @param pausedUntil the store's time, in microseconds, until which it refuses each swap that makes a new grant; 0 if
 *     there is no such pause. A store pauses when it may have forgotten holds that are still valid
 */
public record LockRecord(
        long revision, long writtenAt, @Nullable String document, List<InboxEntry> inbox, long now, long pausedUntil) {

    /**
     * Validates the components.
     *
     * @param revision the revision of the write that produced the document
     * @param writtenAt the store's time of that write, in microseconds
     * @param document the encoded lock, or null if there is none
     * @param inbox the posted requests that the document does not include yet, in order of arrival
     * @param now the store's time of this response, in microseconds
     * @param pausedUntil the store's time until which it makes no new grant, in microseconds; 0 if there is no pause
     */
    public LockRecord {
        if ((revision == 0) != (document == null) || revision < 0 || revision >= 1L << 53) {
            throw new IllegalArgumentException("The revision must be from 1 to 2^53 - 1 with a document, and 0 without."
                    + " revision=" + revision + " document=" + document);
        }
        inbox = List.copyOf(inbox);
    }

    /**
     * Creates the record of a store that has not paused its grants.
     *
     * @param revision the revision of the write that produced the document
     * @param writtenAt the store's time of that write, in microseconds
     * @param document the encoded lock, or null if there is none
     * @param inbox the posted requests that the document does not include yet, in order of arrival
     * @param now the store's time of this response, in microseconds
     */
    public LockRecord(long revision, long writtenAt, @Nullable String document, List<InboxEntry> inbox, long now) {
        this(revision, writtenAt, document, inbox, now, 0);
    }

    /** The record of a lock for which the store has no data. */
    public static final LockRecord ABSENT = new LockRecord(0, 0, null, List.of(), 0);

    /**
     * Returns whether the store has no data for this lock.
     *
     * @return true if there is no document and the inbox is empty
     */
    public boolean isEmpty() {
        return document == null && inbox.isEmpty();
    }

    /**
     * Returns whether the store made no new grant at the time of this response.
     *
     * @return true if {@link #pausedUntil} is later than {@link #now}
     */
    public boolean isPaused() {
        return pausedUntil != 0 && now < pausedUntil;
    }

    /**
     * One request in the inbox.
     *
     * @param id the store's own handle, with which a swap identifies the request as taken; unique among the requests of
     *     one lock, and never reused for that lock while a client may still refer to it
     * @param request the encoded request
     */
    public record InboxEntry(String id, String request) {}
}

package io.locker.spi;

import io.locker.api.BackendUnavailableException;
import io.locker.api.LockName;
import io.locker.api.OutcomeUnknownException;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A backend that keeps one {@linkplain LockRecord record} per lock and changes it by compare-and-set.
 *
 * <p>The backend serializes the calls of {@link #post} and {@link #compareAndSet} for one lock: a request posted before
 * a swap is either in the record that the swap leaves behind, or is listed by the swap as taken. A posted request is
 * therefore never lost between the two.
 *
 * <p>Every method blocks for at most the request timeout and may be called from any thread. If the record cannot be
 * reconstructed from the response and a {@link KnownDocument}, the store also reads it, with a separate timeout. Two
 * exceptions indicate how a call failed: {@link BackendUnavailableException} when it is certain that nothing was
 * changed, and {@link OutcomeUnknownException} when the change may have been made, or may still be made later. No other
 * exception is thrown for a backend failure.
 */
public non-sealed interface StoreBackend extends Backend {

    /**
     * Reads the current record of a lock, never a stale copy.
     *
     * @param name the lock
     * @return its record; revision 0 and no document if there is none
     * @throws BackendUnavailableException if the backend did not respond; a retry is safe
     */
    LockRecord read(LockName name);

    /**
     * Reads the records of several locks for display. They need not be an atomic snapshot, and replicas need not have
     * confirmed them. Unless a store overrides this method, each lock takes a separate request with its own timeout.
     *
     * @param names the locks; a few hundred at most
     * @return their records, in the same order
     * @throws BackendUnavailableException if the backend did not respond; a retry is safe
     */
    default List<LockRecord> readAll(List<LockName> names) {
        return names.stream().map(this::read).toList();
    }

    /**
     * Appends requests to the inbox of a lock, and wakes sessions. A post never conflicts with another write, and does
     * not change the revision.
     *
     * @param name the lock, which need not have a document
     * @param requests encoded requests, appended in this order, all or none; empty to only wake the sessions
     * @param wake the sessions to wake once the requests are visible
     * @return the record with these requests in its inbox, or a later record
     * @throws BackendUnavailableException if nothing was appended; a retry is safe
     * @throws OutcomeUnknownException if the requests may have been appended, or may be appended later; the caller must
     *     read the record before any other request
     */
    LockRecord post(LockName name, List<String> requests, Set<String> wake);

    /**
     * Writes or removes the document of a lock if its revision is still the expected one and the inbox
     * {@linkplain Swap.Taken#fits fits}, removes the requests that the new document contains, and wakes sessions; all
     * or nothing, and durable before it returns. During a {@linkplain LockRecord#pausedUntil pause}, a document with a
     * new grant is not written.
     *
     * @param swap the write and its condition
     * @return whether the document was written, and in either case the current record, with the requests that remain in
     *     the inbox
     * @throws BackendUnavailableException if nothing was written; a retry is safe
     * @throws OutcomeUnknownException if the document may have been written, or may be written later; the caller must
     *     read the record before any other request
     */
    SwapResult compareAndSet(Swap swap);

    /**
     * Removes a document as {@link #compareAndSet} does, but may return before the removal is durable. Unless a store
     * overrides this method, it is an ordinary swap.
     *
     * <p>A crash may then bring the document back, with its old revision, but not after a later swap or post of the
     * lock has changed something. If the session can outlive such a crash, the store wakes it for the lock with each
     * heartbeat until the claim is gone; {@link UnflushedReleases} keeps track of that.
     *
     * @param release the removal and its condition
     * @return whether the document was removed, and in either case the current record
     * @throws BackendUnavailableException if nothing was removed; a retry is safe
     * @throws OutcomeUnknownException if the document may have been removed, or may be removed later; the caller must
     *     read the record before any other request
     */
    default SwapResult release(UncontendedRelease release) {
        return compareAndSet(release.swap());
    }

    /**
     * Lists locks that have a document or requests, in the order of their names' code points, which is that of their
     * bytes in UTF-8.
     *
     * @param prefix the prefix of the names; empty for all names
     * @param after the name after which the page starts; empty for the first page
     * @param limit the maximum number of names; positive. A page with fewer names is the last one
     * @return the names of one page
     * @throws BackendUnavailableException if the backend did not respond; a retry is safe
     */
    List<LockName> names(String prefix, String after, int limit);

    /**
     * Returns the way to list locks together with their records, if that costs no more than listing their names. No
     * I/O.
     *
     * @return empty unless overridden
     */
    default Optional<RecordListing> listing() {
        return Optional.empty();
    }

    /**
     * Returns whether the revisions of all locks come from one counter: a write that starts after another has returned
     * gets a greater revision, whichever locks they concern. A client then detects a restore on any lock; otherwise
     * only on the locks that it has held recently. The result never changes. No I/O.
     *
     * @return false unless overridden
     */
    default boolean hasGlobalRevisions() {
        return false;
    }

    /**
     * Returns the limitations that a client must allow for. The client asks at its start and after it has opened a
     * session, so a store that connects late can learn them then. No I/O.
     *
     * @return {@link StoreProfile#DEFAULT} unless overridden
     */
    default StoreProfile profile() {
        return StoreProfile.DEFAULT;
    }

    /**
     * Returns whether an outage of this store can end by itself. If not, as with a store that a test has switched off,
     * a release or a wait without a time limit ends at the first failure. The result never changes. No I/O.
     *
     * @return true unless overridden
     */
    default boolean recoversFromOutages() {
        return true;
    }

    /**
     * Closes the store's connections and stops its background requests, so that a serverless database can sleep. The
     * client calls this method when it has had no session and has sent no request for a while. The next request
     * connects again. This method must not wait for the network, and does nothing unless overridden.
     */
    @Override
    default void suspend() {}

    /**
     * Returns the sessions of this backend. The result never changes. No I/O.
     *
     * @return the sessions
     */
    StoreSessions sessions();
}

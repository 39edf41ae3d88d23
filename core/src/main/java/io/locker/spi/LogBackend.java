package io.locker.spi;

import io.locker.api.BackendUnavailableException;
import io.locker.api.OutcomeUnknownException;
import java.time.Duration;
import java.util.Optional;

/**
 * A backend that puts entries in an order on which all readers agree.
 *
 * <p>An entry that was appended is delivered to every follower, in the same order, exactly once for each time it was
 * appended; an append whose outcome is unknown may be delivered later, or never. The log discards old entries only if a
 * snapshot covers them.
 *
 * <p>Methods block for at most the request timeout, and may be called from any thread. {@link #save} may take that long
 * for each of its steps.
 *
 * <p>Fencing tokens come from a counter that starts at the log's creation time in microseconds. So they keep rising if
 * the log is deleted and created again.
 *
 * <p>A hold survives an outage of the broker if its lease has not run out. A request that the client repeats after the
 * outage takes effect only once.
 *
 * <p>If a later version of Locker writes an entry in a new format, each client that cannot read it loses its holds at
 * once, and stops with an error. Upgrade that client.
 */
public non-sealed interface LogBackend extends Backend {

    /**
     * Appends an entry, and returns when it is as durable as this log can make it.
     *
     * @param entry the entry, as text
     * @return the index of the entry, which is greater than that of every earlier entry
     * @throws BackendUnavailableException if the entry was not appended; a retry is safe
     * @throws OutcomeUnknownException if the entry may have been appended, or may be appended later; a retry may append
     *     it twice
     */
    long append(String entry);

    /**
     * Delivers all existing and future entries in order, starting at an index.
     *
     * @param from the first index to deliver; the log refuses an index that it has discarded, and waits for one that
     *     does not exist yet
     * @param follower the follower that receives the entries; called by one thread at a time
     * @return a subscription; closing it ends the delivery
     * @throws BackendUnavailableException if the log cannot be read, or no longer has that index (the message reports
     *     which indexes are available)
     */
    Subscription follow(long from, Follower follower);

    /**
     * Saves a snapshot, after which the log may discard the entries before its index. A snapshot that is older than the
     * newest one is ignored.
     *
     * @param snapshot the state after the entries up to its index
     * @throws BackendUnavailableException if the snapshot was not saved; a retry is safe
     * @throws OutcomeUnknownException if the snapshot may have been saved; a retry is safe
     */
    void save(Snapshot snapshot);

    /**
     * Returns the newest snapshot that does not include any entry that the log has lost.
     *
     * @return the snapshot; empty if none was saved since the log was created
     * @throws BackendUnavailableException if the backend did not respond
     */
    Optional<Snapshot> newest();

    /**
     * Returns whether the log has responded to a call of {@link #newest} that is still running, or that has timed out
     * and will be continued by the next call. A caller without a time limit then keeps waiting for the client to join.
     * This method performs no I/O.
     *
     * @return false unless overridden
     */
    default boolean isLoadingSnapshot() {
        return false;
    }

    /**
     * Returns the creation time of this log, by the log's own clock. The time changes if the log is recreated under the
     * same name.
     *
     * @return the time in microseconds
     * @throws BackendUnavailableException if the backend did not respond
     */
    long madeAt();

    /**
     * Returns whether a client that was disconnected should continue at its last entry, without searching for a
     * snapshot.
     *
     * @param index the last entry that the client has applied
     * @return true if the log still has that index and few entries after it; false unless overridden
     * @throws BackendUnavailableException if the log did not respond; nothing was changed, and a retry is safe
     */
    default boolean canResumeAt(long index) {
        return false;
    }

    /**
     * Discards the connections, for writing and for reading, that have stopped responding. The client calls this method
     * after a heartbeat or another request has timed out. Appends that wait on such a connection fail at once. A
     * subscription either continues on a new connection or ends. Does not wait for the network, and does nothing unless
     * overridden.
     *
     * @param silence how long a connection must have made no progress to be discarded
     */
    default void discardSilentConnections(Duration silence) {}

    /**
     * An entry and its position in the log.
     *
     * @param index the position, starting at 1
     * @param time when the log accepted it, in microseconds of the log's clock; 0 if it has no clock. May go backwards
     * @param epoch a number that increases wherever the log may have lost accepted entries, and never decreases; the
     *     same for all readers of the entry. 0 if the log cannot tell
     * @param text the appended text
     */
    record Entry(long index, long time, long epoch, String text) {}

    /**
     * The state that results from all entries up to an index.
     *
     * @param index the index of the last entry that the state includes
     * @param text the state, as text
     */
    record Snapshot(long index, String text) {}

    /** Receives the entries of a log. */
    interface Follower {

        /**
         * Receives the next entry. Slow work here delays only this follower.
         *
         * @param entry the entry
         */
        void entry(Entry entry);

        /**
         * Called when the delivery has ended permanently: the connection was lost, the log was deleted, or the log has
         * lost entries that were delivered. The follower should subscribe again from its last entry, and verify that
         * the entry is unchanged.
         *
         * @param why the reason why the delivery ended
         */
        void ended(BackendUnavailableException why);
    }

    /** The delivery to one follower. */
    interface Subscription extends AutoCloseable {

        /**
         * Ends the delivery. The follower is not called after this method returns, unless the follower itself is the
         * caller.
         */
        @Override
        void close();
    }
}

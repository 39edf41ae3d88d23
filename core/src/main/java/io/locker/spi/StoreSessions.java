package io.locker.spi;

import io.locker.api.BackendUnavailableException;
import io.locker.api.Liveness;
import io.locker.api.LockName;
import io.locker.api.OutcomeUnknownException;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;

/**
 * The sessions of a store, which alone decides whether they are alive.
 *
 * <p>A session represents the life of one client. It is recorded once, before its first claim, and stays alive while
 * its heartbeats arrive in time. Death is permanent: a heartbeat never revives a session, and its id is never reused. A
 * session that the store does not have is dead.
 *
 * <p>Expiry is decided by the store's clock, by its time-to-live mechanism, or by observing that no heartbeat arrived
 * for the whole time to live on the observer's monotonic clock. No client's wall clock is involved.
 *
 * <p>Every method blocks for at most the request timeout and may be called from any thread.
 */
public interface StoreSessions {

    /**
     * Records a new session and begins to deliver its wake-ups.
     *
     * @param session the session to record
     * @param listener the listener that receives the wake-ups until the session is closed
     * @throws BackendUnavailableException if the session was not recorded; a retry is safe
     * @throws OutcomeUnknownException if the session may have been recorded; retry with a different session id
     */
    void open(NewSession session, WakeListener listener);

    /**
     * Extends the life of a session by its time to live from the moment the store handles this call.
     *
     * @param session the session
     * @return whether the session is alive; false means that it has ended permanently
     * @throws BackendUnavailableException if the backend did not respond; a retry is safe
     */
    boolean beat(String session);

    /**
     * Sends a heartbeat as {@link #beat(String)} does, with a timeout that leaves the client time to retry within the
     * lease. The client always calls this method; the default implementation ignores the timeout.
     *
     * <p>A heartbeat must not wait behind other requests or for a connection pool. If the host does not respond in
     * time, the store discards all its connections to that host, and sends the next heartbeat on a new connection, to
     * the next host if there is one.
     *
     * @param session the session
     * @param timeout the maximum time for the call, including any connect; at most the request timeout
     * @return whether the session is alive; false means that it has ended permanently
     * @throws BackendUnavailableException if the store did not respond; a retry is safe
     */
    default boolean beat(String session, Duration timeout) {
        return beat(session);
    }

    /**
     * Ends a session at once. Closing a dead session is not an error.
     *
     * @param session the session
     * @throws BackendUnavailableException if the session could not be ended; it expires after its time to live
     */
    void close(String session);

    /**
     * Permanently ends expired sessions with a conditional write, and returns which of the given sessions are dead.
     *
     * @param suspects the sessions to check
     * @return the sessions that are dead now: absent, or ended by this call
     * @throws BackendUnavailableException if the backend did not respond; a retry is safe
     */
    Set<String> bury(Set<String> suspects);

    /**
     * Returns which of the given sessions are absent or expired, without writing. An inspection calls this method if
     * {@link #bury} fails, as it does for a user that may only read. The default implementation returns empty.
     *
     * <p>The result is for display only, and must never be used to take over a lock: a late heartbeat may still renew a
     * session that has expired but has not been ended.
     *
     * @param suspects the sessions to check
     * @return the sessions that are absent or expired now; an empty optional if the store cannot tell without writing
     * @throws BackendUnavailableException if the backend did not respond; a retry is safe
     */
    default Optional<Set<String>> findExpired(Set<String> suspects) {
        return Optional.empty();
    }

    /**
     * Returns whether the first call of {@link #bury} detects the session of a process that died more than one lease
     * ago. This method does no I/O. The default implementation returns true.
     *
     * @return false if this client must first observe the session for a whole lease
     */
    default boolean detectsExpiryOnFirstCheck() {
        return true;
    }

    /**
     * Returns what this client's calls of {@link #bury} have shown about a session. A store that must observe sessions
     * overrides this method, so that a short-lived client knows how long to stay. The client never takes over a lock
     * because of the result. This method does no I/O. The default implementation returns {@link Liveness#ALIVE}.
     *
     * @param session a session that this client has checked
     * @return {@link Liveness#DEAD} if this client has seen it expire; {@link Liveness#ALIVE} if it has seen a new
     *     heartbeat within the time to live, or needs no further check; otherwise {@link Liveness#UNKNOWN}
     */
    default Liveness observedLiveness(String session) {
        return Liveness.ALIVE;
    }

    /**
     * A session that is about to begin.
     *
     * @param id the session id, never used before: at most 32 lower-case letters and digits
     * @param timeToLive how long the session lives after its last heartbeat; at least 100 ms
     * @param holder the name of the client, for display
     * @param grantPause how long a store that may have forgotten the session's holds should
     *     {@linkplain LockRecord#pausedUntil pause its grants}; at most the time to live
     */
    record NewSession(String id, Duration timeToLive, String holder, Duration grantPause) {
        /**
         * Creates a session that needs a pause of its whole time to live.
         *
         * @param id the session id
         * @param timeToLive how long the session lives after its last heartbeat
         * @param holder the name of the client, for display
         */
        public NewSession(String id, Duration timeToLive, String holder) {
            this(id, timeToLive, holder, timeToLive);
        }
    }

    /**
     * Receives wake-ups. A wake-up is only a hint: it may be lost, late, repeated or spurious.
     *
     * <p>Called on a thread of the backend; must return at once and must not throw.
     */
    interface WakeListener {

        /**
         * Called when a change concerns the session.
         *
         * @param name the lock to read again
         */
        void wake(LockName name);

        /**
         * Called in place of {@link #wake(LockName)} by a store that can send the result of a swap with its wake-up.
         * The client may then take a grant without a read. This wake-up too may be lost, late, repeated or out of
         * order, but never spurious: the swap must be applied, and as durable and replicated as a
         * {@linkplain StoreBackend#read read} by this client would require. Only a client that may write the lock must
         * be able to cause this call. The default implementation ignores the record.
         *
         * @param name the lock
         * @param written the record that the swap left, with the revision and the write time that a read would return;
         *     {@link LockRecord#now} is the time of the swap
         * @param hasInbox whether the record includes all requests that the swap left in the inbox. If false, its inbox
         *     is empty, and the client reads the record after it has taken the grant
         */
        default void wake(LockName name, LockRecord written, boolean hasInbox) {
            wake(name);
        }

        /**
         * Called by a store that has the document of a swap, but needs another round trip for the inbox. The client may
         * take a grant at once, and then waits for the inbox instead of reading it. So the store must follow this call
         * with a wake-up for the same lock, which carries the whole record if it can. The conditions of
         * {@link #wake(LockName, LockRecord, boolean)} apply. The default implementation does nothing.
         *
         * @param name the lock
         * @param written the record that the swap left, with an empty inbox
         */
        default void wakeBeforeInbox(LockName name, LockRecord written) {}

        /** Called when wake-ups may have been lost, as after a reconnect. The client must read all its locks again. */
        void gap();

        /**
         * Called in place of {@link #gap} when the store may have lost confirmed writes, as after a failover. The
         * client then also searches all locks for holds that it has released. The default implementation calls
         * {@code gap}.
         */
        default void dataLost() {
            gap();
        }
    }
}

package io.locker.service;

import io.locker.api.LockException;
import io.locker.api.LockName;
import io.locker.statemachine.ClaimId;
import io.locker.statemachine.Event;
import io.locker.statemachine.LockAttachment;
import io.locker.statemachine.LockView;
import io.locker.statemachine.Reply;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A message from a {@link ServiceConnector} to a client: a response to a call, or an event of a session. */
public sealed interface ServiceMessage {

    /** The response to a call. */
    sealed interface Response extends ServiceMessage {

        /** Returns the id of the call that this message responds to. */
        long id();
    }

    /**
     * The response to a command that was executed and durably replicated.
     *
     * @param reply the table's reply; an immediate grant is reported here and not as an event
     * @param lock the details of the lock for a grant, and only the time for a queued acquire; null for other replies
     */
    record CommandExecuted(long id, Reply reply, @Nullable LockDetails lock) implements Response {}

    /**
     * The response that confirms that a session's events now use this connection.
     *
     * @param alive false if there is no such session, or it has ended
     * @param standings the status of each of its claims, in each of its locks
     */
    record SessionResumed(long id, boolean alive, List<ClaimStatus> standings) implements Response {
        /** Creates an instance with a copy of the given list. */
        public SessionResumed {
            standings = List.copyOf(standings);
        }
    }

    /**
     * The response with the current state of a lock.
     *
     * @param document the lock as an {@link io.locker.statemachine.LockExcerpt}; empty if the lock is idle
     * @param waiting the total number of waiters
     * @param now the time of the service in microseconds
     * @param isTruncated whether the document omits a holder or a waiter
     */
    record LockInspected(long id, String document, int waiting, long now, boolean isTruncated) implements Response {}

    /** The response with the names in use, sorted. */
    record NamesListed(long id, List<LockName> names) implements Response {
        /** Creates an instance with a copy of the given list. */
        public NamesListed {
            names = List.copyOf(names);
        }
    }

    /**
     * The response to a call that was not executed, or whose outcome is unknown. The exception indicates the effect,
     * and whether a retry is safe.
     */
    record Failed(long id, LockException why) implements Response {}

    /**
     * An early notice that a release has found its hold, and is ordered before every later call. This is not the
     * response: a failure of the service can still lose the release, so the client repeats it until the response
     * arrives.
     */
    record ReleaseAccepted(long id) implements ServiceMessage {}

    /**
     * An event of a session that uses this connection, ordered after all earlier messages. The details of the lock are
     * null unless it is a grant.
     */
    record SessionEvent(Event event, @Nullable LockDetails lock) implements ServiceMessage {}

    /**
     * The status of one claim of a session.
     *
     * @param reply the status of the claim on that lock: Granted, Queued, Broken or Settled
     * @param surroundings the details of the lock if the claim is granted; otherwise null
     */
    record ClaimStatus(
            LockName lock,
            ClaimId claim,
            Reply reply,
            @Nullable LockDetails surroundings) {}

    /**
     * Further details of a lock that was granted.
     *
     * @param waiting the number of waiters behind the grant
     * @param drawn the queue number of the latest claim
     * @param attached the attached value; null if there is none
     * @param now the time of the backend in microseconds; 0 if the backend has no clock
     */
    record LockDetails(int waiting, long drawn, @Nullable LockAttachment attached, long now) {

        /** The details of a lock whose state is unknown. */
        public static final LockDetails UNKNOWN = new LockDetails(0, 0, null, 0);

        /** Returns the details of a lock at the backend's time in microseconds, which is 0 if it has no clock. */
        public static LockDetails of(LockView lock, long now) {
            return new LockDetails(lock.waiting(), lock.drawn(), lock.attached().orElse(null), now);
        }
    }
}

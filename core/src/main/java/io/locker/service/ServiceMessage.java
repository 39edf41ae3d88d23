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

/** What a {@link ServiceConnector} says to a client: answers to its calls, and what happens to its sessions. */
public sealed interface ServiceMessage {

    /** The answer to a call. */
    sealed interface Response extends ServiceMessage {

        /**
         * Which call it answers.
         *
         * @return its id
         */
        long id();
    }

    /**
     * A command was carried out, and is known to enough nodes never to be forgotten.
     *
     * @param id which call it answers
     * @param reply what the table said. A grant is told here and not as an event
     * @param lock what else there is to know about the lock of a grant; null with other replies
     */
    record CommandExecuted(long id, Reply reply, @Nullable LockDetails lock) implements Response {}

    /**
     * The session is told here from now on what happens.
     *
     * @param id which call it answers
     * @param alive false if there is no such session (any more)
     * @param standings how each of its claims stands, in each of its locks
     */
    record SessionResumed(long id, boolean alive, List<ClaimStatus> standings) implements Response {
        /**
         * Copies the list.
         *
         * @param id which call it answers
         * @param alive whether there is such a session
         * @param standings how its claims stand
         */
        public SessionResumed {
            standings = List.copyOf(standings);
        }
    }

    /**
     * A lock as it is now.
     *
     * @param id which call it answers
     * @param document the lock as {@link io.locker.statemachine.LockDocumentCodec} writes it, with the first of those
     *     who wait; empty if it is idle
     * @param waiting how many wait in all
     * @param now the time of the service in microseconds
     */
    record LockInspected(long id, String document, int waiting, long now) implements Response {}

    /**
     * Names in use.
     *
     * @param id which call it answers
     * @param names the names, sorted
     */
    record NamesListed(long id, List<LockName> names) implements Response {
        /**
         * Copies the list.
         *
         * @param id which call it answers
         * @param names the names
         */
        public NamesListed {
            names = List.copyOf(names);
        }
    }

    /**
     * The call was not carried out, or nobody knows.
     *
     * @param id which call it answers
     * @param why says which, and whether a retry is safe
     */
    record Failed(long id, LockException why) implements Response {}

    /**
     * A release has found its hold, and comes before every later call. This is not its answer: a failure of the service
     * can still lose the release, so the client repeats it until it is answered.
     *
     * @param id which call it is about
     */
    record ReleaseAccepted(long id) implements ServiceMessage {}

    /**
     * Something happened to a session that is told here, after all that was said before.
     *
     * @param event what happened
     * @param lock what else there is to know about the lock of a grant; null with other events
     */
    record SessionEvent(Event event, @Nullable LockDetails lock) implements ServiceMessage {}

    /**
     * How a claim of a session stands.
     *
     * @param lock the lock
     * @param claim the claim
     * @param reply how it stands there: Granted, Queued, Broken, Settled
     * @param surroundings what else there is to know about the lock of a grant; null otherwise
     */
    record ClaimStatus(
            LockName lock,
            ClaimId claim,
            Reply reply,
            @Nullable LockDetails surroundings) {}

    /**
     * What else there is to know about a lock that was granted.
     *
     * @param waiting how many wait behind the grant
     * @param drawn the number that the latest claim drew
     * @param attached the value that is attached; null if none is
     * @param now the time of the backend in microseconds; 0 if it has none
     */
    record LockDetails(int waiting, long drawn, @Nullable LockAttachment attached, long now) {

        /** Nothing is known. */
        public static final LockDetails UNKNOWN = new LockDetails(0, 0, null, 0);

        /**
         * Returns what a lock shows.
         *
         * @param lock the lock
         * @param now the time of the backend in microseconds; 0 if it has none
         * @return what there is to know
         */
        public static LockDetails of(LockView lock, long now) {
            return new LockDetails(lock.waiting(), lock.drawn(), lock.attached().orElse(null), now);
        }
    }
}

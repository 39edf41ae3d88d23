package io.locker.ui.model;

import io.locker.api.Liveness;
import io.locker.api.LockInfo.Share;
import org.jspecify.annotations.Nullable;

/**
 * The properties common to holders and waiters.
 *
 * @param purpose the stated purpose; may be empty
 * @param inside the session of the enclosing {@code locker run}, or null
 */
public record Claimant(
        Client client, String purpose, @Nullable String inside, Share share, Liveness liveness) {

    /** One session of a client: its id, and the name that the client gave itself. */
    public record Client(String session, String name) {
        /**
         * Returns the identity of the program. A program has a session for each lease and each partition, or over HTTP
         * for each hold, and only its name connects them. Equal names of different users of the lock server differ.
         */
        public String program() {
            return user() + name;
        }

        /** The lock server shows the sessions of other users as {@code user!id}. */
        String user() {
            return session.substring(0, session.indexOf('!') + 1);
        }
    }

    /** Returns whether the session is known to have ended. */
    public boolean isDead() {
        return liveness == Liveness.DEAD;
    }

    /** Returns the session's id. */
    public String session() {
        return client.session();
    }
}

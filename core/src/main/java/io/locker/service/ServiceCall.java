package io.locker.service;

import io.locker.api.LockName;
import io.locker.statemachine.Command;

/**
 * A call from a client to a {@link ServiceConnector}. Each call receives one {@link ServiceMessage} with its id as the
 * response.
 */
public sealed interface ServiceCall {

    /** Returns the id of this call, which is greater than that of every earlier call on the same connection. */
    long id();

    /**
     * A call that executes a command; the response follows when the command is committed. {@link Command.OpenSession}
     * also directs the session's events to this connection, as {@link ResumeSession} does; {@link Command.Heartbeat} is
     * answered without being logged. {@link Command.ExpireSession}, {@link Command.NewTerm}, {@link Command.Tick} and
     * {@link Command.RaiseTokens} are reserved for the service, and are refused.
     *
     * @param mayDefer for a {@link Command.Release}, whether the service may send
     *     {@link ServiceMessage.ReleaseAccepted} at once and defer the response
     */
    record ExecuteCommand(long id, Command command, boolean mayDefer) implements ServiceCall {

        /** Creates a call whose response must not be deferred. */
        public ExecuteCommand(long id, Command command) {
            this(id, command, false);
        }
    }

    /**
     * A call that directs a session's events to this connection. It has no effect on a session that already uses a
     * newer connection, so a late call cannot take the session back. It also counts as activity of the session.
     */
    record ResumeSession(long id, String session) implements ServiceCall {}

    /** A call that inspects a lock. */
    record InspectLock(long id, LockName name) implements ServiceCall {}

    /** A call that lists at most {@code limit} names in use that have the prefix and are greater than {@code after}. */
    record ListNames(long id, String prefix, String after, int limit) implements ServiceCall {
        /**
         * The greatest limit that a service honours. Up to it, a page with fewer names than the limit is the last one.
         * Clients rely on this number with servers of every version.
         */
        public static final int MAX_LIMIT = 1_000;
    }
}

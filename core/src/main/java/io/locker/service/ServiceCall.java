package io.locker.service;

import io.locker.api.LockName;
import io.locker.statemachine.Command;

/**
 * What a client says to a {@link ServiceConnector}. Each call is answered once by {@link ServiceMessage} with its id.
 */
public sealed interface ServiceCall {

    /**
     * Which call it is.
     *
     * @return a number, greater than that of every call before on the same connection
     */
    long id();

    /**
     * Carry out a command, and answer when it is done for good. {@link Command.OpenSession} also makes this the
     * connection on which the session is told what happens, as {@link ResumeSession} does; {@link Command.Heartbeat} is
     * answered without being written down. {@link Command.ExpireSession}, {@link Command.NewTerm}, {@link Command.Tick}
     * and {@link Command.RaiseTokens} are no business of a client's: they are refused.
     *
     * @param id which call it is
     * @param command the command
     * @param mayDefer for a {@link Command.Release}: the service may send {@link ServiceMessage.ReleaseAccepted} at
     *     once, and take its time with the answer
     */
    record ExecuteCommand(long id, Command command, boolean mayDefer) implements ServiceCall {

        /**
         * Makes a call that the service answers as soon as it can.
         *
         * @param id which call it is
         * @param command the command
         */
        public ExecuteCommand(long id, Command command) {
            this(id, command, false);
        }
    }

    /**
     * From now on this is the connection on which a session is told what happens, unless it is told on one that was
     * opened later: a call that arrives late must not take it back. A sign of life.
     *
     * @param id which call it is
     * @param session the session
     */
    record ResumeSession(long id, String session) implements ServiceCall {}

    /**
     * Show a lock.
     *
     * @param id which call it is
     * @param name its name
     */
    record InspectLock(long id, LockName name) implements ServiceCall {}

    /**
     * List names in use.
     *
     * @param id which call it is
     * @param prefix what they begin with
     * @param after only greater ones
     * @param limit how many at most
     */
    record ListNames(long id, String prefix, String after, int limit) implements ServiceCall {}
}

package io.locker.service;

import io.locker.api.BackendUnavailableException;
import io.locker.spi.ServiceBackend;
import java.util.List;

/**
 * The client's interface to a service that runs the lock state machine itself. The client sends commands, and receives
 * replies and the events of its sessions.
 *
 * <p>A session is not tied to a connection. When a connection ends, the client opens another, resumes its sessions
 * ({@link ServiceCall.ResumeSession}), and resends its unanswered requests with the same numbers.
 */
public interface ServiceConnector extends ServiceBackend {

    /**
     * Opens a connection to any node of the service that can serve requests. Blocks for at most the request timeout.
     *
     * @param listener receives the messages, but not before this method returns
     * @throws BackendUnavailableException if no node that can serve requests could be reached; nothing was changed, and
     *     a retry is safe
     */
    ServiceConnection connect(ServiceListener listener);

    /** A connection to the service. Everything sent on it arrives in order and exactly once, or the connection ends. */
    interface ServiceConnection extends AutoCloseable {

        /** Sends calls, whose ids must rise, in order and without blocking. Does nothing on an ended connection. */
        void send(List<ServiceCall> calls);

        /**
         * Closes the connection. The listener is not called after this method returns, unless the listener itself is
         * the caller. No I/O.
         */
        @Override
        void close();
    }

    /** Receives the messages of a service. It is called by one thread at a time, and must not block. */
    interface ServiceListener {

        /** Called with the messages that have arrived, in order. */
        void heard(List<ServiceMessage> words);

        /** Called when the connection has ended. Calls without a response may have been executed, or may still be. */
        void ended(BackendUnavailableException why);
    }
}

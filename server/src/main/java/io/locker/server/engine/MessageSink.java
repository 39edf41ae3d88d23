package io.locker.server.engine;

import io.locker.api.BackendUnavailableException;
import io.locker.service.ServiceMessage;
import java.util.List;
import java.util.Optional;

/**
 * The transport's channel to one client. Called by one thread at a time, and must not block: it buffers and counts any
 * data that the client does not read immediately.
 */
public interface MessageSink {

    /** Sends messages to the client, together and in order. */
    void deliver(List<ServiceMessage> messages);

    /** Returns about how many bytes the client has not read yet. */
    long unsentBytes();

    /**
     * Reports that the connection has ended; no messages follow. Not called if the client closed it.
     *
     * @param leader the leader's peer address; empty if unknown
     */
    void end(BackendUnavailableException why, Optional<String> leader);
}

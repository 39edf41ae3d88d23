package io.locker.server.engine;

import io.locker.service.ServiceCall;
import io.locker.statemachine.Grant;
import java.util.List;

/** The connection of one client, as the transport sees it. */
public interface ClientConnection extends AutoCloseable {

    /**
     * Submits the client's calls. May be called from any thread, but not concurrently. Does not block.
     *
     * @param calls the calls in order
     */
    void send(List<ServiceCall> calls);

    /**
     * Removes and returns the holds that a break request ended.
     *
     * @param call the id of a call that was answered
     * @return the holds; empty if the call ended none
     */
    default List<Grant> takeBrokenHolds(long call) {
        return List.of();
    }

    /** Reports that the client has closed the connection. Its sessions stay open. */
    @Override
    void close();
}

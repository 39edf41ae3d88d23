package io.locker.server.engine;

import io.locker.service.ServiceCall;
import io.locker.statemachine.Grant;
import java.util.List;

/** The connection of one client, as the transport sees it. */
public interface ClientConnection extends AutoCloseable {

    /** Submits the client's calls, in order. May be called from any thread, but not concurrently. Does not block. */
    void send(List<ServiceCall> calls);

    /** Removes and returns the holds that an answered break request ended, if any. */
    default List<Grant> takeBrokenHolds(long call) {
        return List.of();
    }

    /** Reports that the client has closed the connection. Its sessions stay open. */
    @Override
    void close();
}

package io.locker.server.engine;

import io.locker.api.LockException;
import io.locker.service.ServiceCall;
import io.locker.service.ServiceMessage;

/** A call on a connection, and its command as a line of an entry; empty if it appends nothing to the log. */
record ClientCall(ClientConnectionState connection, ServiceCall call, String text) {

    void fail(LockException why) {
        connection.answer(new ServiceMessage.Failed(call.id(), why));
    }
}

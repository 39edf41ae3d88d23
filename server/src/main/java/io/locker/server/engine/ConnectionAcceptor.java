package io.locker.server.engine;

import io.locker.api.LockException;

/** An acceptor of client connections from any transport. */
public interface ConnectionAcceptor {

    /**
     * Opens a connection for a client. Does not block.
     *
     * @param sink the receiver of the messages for the client; not called before this method returns
     * @throws NotServingException if this node does not serve clients; names the leader, if known
     * @throws LockException if the connection is refused, for example because there are too many
     */
    ClientConnection connect(MessageSink sink);
}

package io.locker.remote;

import io.locker.api.BackendUnavailableException;
import io.locker.service.ServiceConnector;
import io.locker.spi.Capabilities;
import io.locker.spi.Capability;
import io.locker.spi.TimeSource;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** The connector to Locker's own server, whose connections are gRPC streams. */
final class RemoteServiceConnector implements ServiceConnector {
    private static final Capabilities CAPABILITIES =
            Capabilities.ofMachine(Set.of(Capability.STORE_TIME, Capability.DURABLE));

    private final Duration timeout;
    private final RemoteChannelFactory network;
    private final LeaderFinder finder;
    private final Set<RemoteConnection> connections = ConcurrentHashMap.newKeySet();
    /** The connection with which {@code open} found the leader, kept for the first caller that needs one. */
    private final AtomicReference<@Nullable RemoteConnection> spare = new AtomicReference<>();

    private volatile boolean closed;

    private RemoteServiceConnector(RemoteAddress location, Duration timeout, TimeSource time) {
        this.timeout = timeout;
        network = new RemoteChannelFactory(location.security());
        finder = new LeaderFinder(
                location,
                new RemoteConnection.ConnectionContext(
                        network, time, new KeepAliveTimeouts(timeout), location.token()));
    }

    /** Opens the backend and finds the leader, so that a wrong address or login is reported immediately. */
    static RemoteServiceConnector open(RemoteAddress location, Duration timeout, TimeSource time) {
        RemoteServiceConnector service = new RemoteServiceConnector(location, timeout, time);
        boolean opened = false;
        try {
            service.spare.set(service.find());
            opened = true;
            return service;
        } finally {
            if (!opened) {
                service.close();
            }
        }
    }

    @Override
    public ServiceConnection connect(ServiceListener listener) {
        RemoteConnection connection = spare.getAndSet(null);
        if (connection == null || connection.isOver()) {
            connection = find();
        }
        connection.listen(listener);
        return connection;
    }

    private RemoteConnection find() {
        RemoteConnection connection = finder.find(timeout);
        connections.removeIf(RemoteConnection::isOver);
        connections.add(connection);
        if (closed) {
            connection.close();
            throw new BackendUnavailableException("The backend is closed.", null);
        }
        return connection;
    }

    @Override
    public Capabilities capabilities() {
        return CAPABILITIES;
    }

    @Override
    public boolean wasReached() {
        return true;
    }

    /** The client closes the connection that it uses, so only the spare one can be left. */
    @Override
    public void suspend() {
        RemoteConnection unused = spare.getAndSet(null);
        if (unused != null) {
            unused.close();
        }
    }

    @Override
    public void close() {
        closed = true;
        finder.close();
        BackendUnavailableException why = new BackendUnavailableException("The backend is closed.", null);
        connections.forEach(connection -> connection.end(why));
        network.close();
    }
}

package io.locker.kubernetes;

import io.locker.internal.proxy.Route;
import io.locker.spi.HostPort;
import java.util.List;

/**
 * Where a client keeps its locks. It never changes while the client runs; only the credentials do. The routes are tried
 * in their order.
 */
record Cluster(Endpoint endpoint, List<Route> routes, String namespace, LoginSource logins) {

    /**
     * The location of an API server.
     *
     * @param certifiedName the name that the server's certificate must have
     * @param path what precedes each path of the API, as behind a gateway; usually empty
     */
    record Endpoint(HostPort server, String certifiedName, String path) {
        Endpoint(HostPort server) {
            this(server, server.host(), "");
        }
    }

    /** Returns the fields that name the cluster in a message. */
    @Override
    public String toString() {
        return "server=" + endpoint.server() + " namespace=" + namespace;
    }
}

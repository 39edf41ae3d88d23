package io.locker.server;

import io.locker.server.access.ClientAuthenticator;
import io.locker.server.engine.ServerEngine;
import io.locker.server.grpc.EndpointLimits;
import io.locker.server.grpc.GrpcEndpoint;
import io.locker.server.http.HttpEndpoint;
import io.locker.server.http.HttpEndpointContext;
import io.locker.server.http.HttpLimits;
import io.locker.server.http.HttpSettings;
import io.locker.spi.TimeSource;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;

/** The gRPC and HTTP endpoints on which one node serves clients. */
final class ClientEndpoints implements AutoCloseable {
    private static final Duration SHUTDOWN_GRACE = Duration.ofSeconds(1);
    private static final int MOST_THREADS = 4;

    private final GrpcEndpoint grpc;
    private final HttpEndpoint http;

    private ClientEndpoints(GrpcEndpoint grpc, HttpEndpoint http) {
        this.grpc = grpc;
        this.http = http;
    }

    /** Opens all endpoints; throws BackendUnavailableException if a port cannot be opened. */
    static ClientEndpoints open(
            ServerConfig config, ServerEngine engine, NodeSecurity protection, HttpLimits limits, NodeMetrics metrics) {
        ClientAuthenticator admission = protection.admission(engine);
        Function<String, NodeAddress> nodes = nodes(config, engine);
        GrpcEndpoint grpc = GrpcEndpoint.start(
                new GrpcEndpoint.ServedNode(admission, engine, metrics::space), grpc(config, nodes, protection));
        boolean opened = false;
        try {
            HttpEndpointContext node = new HttpEndpointContext(
                    admission,
                    engine,
                    metrics::text,
                    TimeSource.system(),
                    config.self().grpcPort());
            ClientEndpoints fronts = new ClientEndpoints(
                    grpc, HttpEndpoint.start(http(config, nodes, protection, limits), node, protection.ui(config)));
            opened = true;
            return fronts;
        } finally {
            if (!opened) {
                grpc.close();
            }
        }
    }

    /** Resolves a node's addresses: the leader's from the signature of its entries, all others from the settings. */
    private static Function<String, NodeAddress> nodes(ServerConfig config, ServerEngine engine) {
        return name -> engine.signature()
                .map(NodeAddress::parse)
                .filter(signed -> signed.peer().equals(name))
                .orElseGet(() -> config.node(name));
    }

    private static GrpcEndpoint.Settings grpc(
            ServerConfig config, Function<String, NodeAddress> nodes, NodeSecurity protection) {
        GrpcEndpoint.NodeDirectory clients = new GrpcEndpoint.NodeDirectory(
                "locker/" + config.self().peer(), name -> nodes.apply(name).grpc());
        int threads = Math.clamp(Runtime.getRuntime().availableProcessors(), 2, MOST_THREADS);
        return new GrpcEndpoint.Settings(
                new InetSocketAddress(config.listen(), config.self().grpcPort()),
                clients,
                threads,
                EndpointLimits.defaults(),
                protection.clients());
    }

    private static HttpSettings http(
            ServerConfig config, Function<String, NodeAddress> nodes, NodeSecurity protection, HttpLimits limits) {
        String scheme = protection.clients().isPresent() ? "https://" : "http://";
        return new HttpSettings(
                new InetSocketAddress(config.listen(), config.self().httpPort()),
                new HttpSettings.Peers(name -> scheme + nodes.apply(name).http(), protection.peers()),
                protection.clients(),
                limits,
                protection.names(config));
    }

    /** Sets what gRPC's health service answers. */
    void reportHealth(boolean ready) {
        // A follower counts as serving too, or a rolling update would stall.
        grpc.serving(ready);
    }

    @Override
    public void close() {
        http.close();
        grpc.stop(SHUTDOWN_GRACE, Optional.empty());
    }
}

package io.locker.server.http;

import io.locker.server.access.Audit;
import io.locker.server.access.ClientAuthenticator;
import io.locker.server.engine.Nodes;
import io.locker.server.engine.ServerEngine;
import io.locker.server.http.request.AllowedHosts;
import io.locker.spi.TimeSource;
import io.locker.testsupport.server.TestServers;
import io.netty.channel.EventLoopGroup;
import io.netty.util.concurrent.EventExecutor;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Nodes that each have an HTTP endpoint. */
final class HttpCluster implements AutoCloseable {
    private static final Audit AUDIT =
            new Audit(Optional.empty(), TimeSource.system(), () -> System.currentTimeMillis() * 1_000);

    private final Nodes nodes;
    private final List<HttpEndpoint> fronts = new ArrayList<>();
    private final HttpClients clients = new HttpClients();

    HttpCluster(Path root, int count, HttpLimits limits) {
        nodes = Nodes.started(root, count);
        Map<String, String> urls = new HashMap<>();
        List<Integer> ports = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            ports.add(TestServers.freePort());
            urls.put(nodes.address(i), "http://127.0.0.1:" + ports.get(i));
        }
        for (int i = 0; i < count; i++) {
            HttpSettings settings = new HttpSettings(
                    new InetSocketAddress(InetAddress.getLoopbackAddress(), ports.get(i)),
                    new HttpSettings.Peers(urls::get, Optional.empty()),
                    Optional.empty(),
                    limits,
                    AllowedHosts.any());
            fronts.add(
                    HttpEndpoint.start(settings, node(nodes.get(i)), new UiSettings(UiSettings.Mode.OFF, "", false)));
        }
        nodes.awaitAllReady();
        nodes.leader();
    }

    static HttpCluster alone(Path root) {
        return new HttpCluster(root, 1, HttpLimits.defaults());
    }

    private static HttpEndpointContext node(ServerEngine server) {
        return new HttpEndpointContext(
                ClientAuthenticator.open(server, AUDIT), server, () -> "locker_test_more 1\n", TimeSource.system(), 0);
    }

    Nodes nodes() {
        return nodes;
    }

    EventLoopGroup network(int node) {
        return fronts.get(node).network();
    }

    void closeEndpoints() {
        fronts.forEach(HttpEndpoint::close);
        fronts.clear();
    }

    int port(int node) {
        return fronts.get(node).address().getPort();
    }

    /**
     * Blocks all network threads of a node, as a pause of its process would, until the returned future is completed.
     */
    CompletableFuture<Void> stall(int node) {
        CompletableFuture<Void> resume = new CompletableFuture<>();
        for (EventExecutor loop : network(node)) {
            CompletableFuture<Void> blocked = new CompletableFuture<>();
            loop.execute(() -> {
                blocked.complete(null);
                resume.join();
            });
            blocked.join();
        }
        return resume;
    }

    String url(int node) {
        return "http://127.0.0.1:" + port(node);
    }

    /** Returns a client of the node that leads. */
    HttpClients.Client client() {
        return clients.at(url(nodes.leader()));
    }

    HttpClients.Client clientOf(int node) {
        return clients.at(url(node));
    }

    @Override
    public void close() {
        closeEndpoints();
        nodes.close();
    }
}

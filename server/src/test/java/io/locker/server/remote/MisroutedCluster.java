package io.locker.server.remote;

import io.locker.server.LockerServer;
import io.locker.server.NodeAddress;
import io.locker.server.ServerConfig;
import io.locker.server.TestNodes;
import io.locker.server.engine.ServerLimits;
import io.locker.testkit.Await;
import io.locker.testsupport.server.FaultProxy;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** A cluster of two nodes whose names lead to proxies, so that a test can point the names at another cluster. */
public final class MisroutedCluster implements AutoCloseable {
    private static final String NAME = "127.0.0.2";

    private final List<NodeAddress> direct = List.of(TestCluster.freeAddress(), TestCluster.freeAddress());
    private final List<LockerServer> servers = new ArrayList<>();
    private final List<FaultProxy> proxies = new ArrayList<>();

    /** Starts the cluster. Its names lead to its own peer ports, but to the client ports of the given node. */
    public MisroutedCluster(Path root, NodeAddress other) {
        List<NodeAddress> named = direct.stream()
                .map(node -> new NodeAddress(NAME, node.peerPort(), node.grpcPort(), node.httpPort()))
                .toList();
        ServerConfig.Cluster cluster = new ServerConfig.Cluster(named, true, Duration.ofSeconds(3), "");
        for (NodeAddress node : named) {
            proxies.add(new FaultProxy(new InetSocketAddress(NAME, node.peerPort()), node.peerPort()));
            proxies.add(new FaultProxy(new InetSocketAddress(NAME, node.grpcPort()), other.grpcPort()));
            proxies.add(new FaultProxy(new InetSocketAddress(NAME, node.httpPort()), other.httpPort()));
            servers.add(TestNodes.start(new ServerConfig(
                    root.resolve("node-" + servers.size()), node, "127.0.0.1", cluster, ServerLimits.defaults())));
        }
    }

    /** Returns the address at which a client reaches the leader without its name. */
    public NodeAddress leader() {
        Await.until(
                Await.EVENTUALLY,
                "both nodes are ready",
                () -> servers.stream().allMatch(server -> server.status().isReady()));
        return direct.get(servers.get(0).status().serves() ? 0 : 1);
    }

    /** Returns the same for the follower. */
    public NodeAddress follower() {
        return direct.get(1 - direct.indexOf(leader()));
    }

    @Override
    public void close() {
        servers.forEach(LockerServer::close);
        proxies.forEach(FaultProxy::close);
    }
}

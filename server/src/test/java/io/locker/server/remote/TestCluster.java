package io.locker.server.remote;

import io.locker.server.LockerServer;
import io.locker.server.NodeAddress;
import io.locker.server.SecurityConfig;
import io.locker.server.TestNodes;
import io.locker.server.engine.ServerStatus;
import io.locker.testkit.Await;
import io.locker.testsupport.server.TestServers;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Nodes of one cluster in this process, with all their ports on the loopback. */
public final class TestCluster implements AutoCloseable {
    private final Path root;
    private final List<NodeAddress> addresses;
    private final Map<Integer, LockerServer> running = new TreeMap<>();

    private final IntFunction<SecurityConfig> security;

    private TestCluster(Path root, List<NodeAddress> addresses, IntFunction<SecurityConfig> security) {
        this.security = security;
        this.root = root;
        this.addresses = addresses;
    }

    /** Starts a new cluster, and waits until one of its nodes serves. */
    public static TestCluster start(Path root, int nodes) {
        return start(root, nodes, node -> TestNodes.unprotected());
    }

    /** Starts a new cluster whose nodes are protected, and waits until one of them serves. */
    public static TestCluster start(Path root, int nodes, IntFunction<SecurityConfig> security) {
        List<NodeAddress> addresses =
                IntStream.range(0, nodes).mapToObj(i -> freeAddress()).toList();
        TestCluster cluster = new TestCluster(root, addresses, security);
        for (int i = 0; i < nodes; i++) {
            cluster.start(i);
        }
        cluster.leader();
        return cluster;
    }

    /** Returns a local address with unused ports. */
    public static NodeAddress freeAddress() {
        return new NodeAddress("127.0.0.1", TestServers.freePort(), TestServers.freePort(), TestServers.freePort());
    }

    /** Starts a node that was stopped. */
    public void start(int node) {
        running.put(
                node,
                TestNodes.start(
                        TestNodes.member(root.resolve("node-" + node), addresses.get(node), addresses),
                        security.apply(node)));
    }

    /** Stops a node gracefully, with a leadership transfer. */
    public void stop(int node) {
        LockerServer server = running.remove(node);
        if (server != null) {
            server.close();
        }
    }

    /** Returns the cluster's address for clients. */
    public String uri() {
        return addresses.stream().map(NodeAddress::grpc).collect(Collectors.joining(",", "locker://", ""));
    }

    /** Returns an address that names the cluster's HTTP ports instead of its gRPC ports. */
    public String httpUri() {
        return addresses.stream().map(NodeAddress::http).collect(Collectors.joining(",", "locker://", ""));
    }

    /** All ports of a node. */
    public NodeAddress address(int node) {
        return addresses.get(node);
    }

    /** Returns a node's gRPC port. */
    public int port(int node) {
        return addresses.get(node).grpcPort();
    }

    /** Waits for a node that serves, and returns its index. */
    public int leader() {
        AtomicInteger leader = new AtomicInteger(-1);
        Await.until("a node serves", () -> {
            serving().ifPresent(leader::set);
            return leader.get() >= 0;
        });
        return leader.get();
    }

    private Optional<Integer> serving() {
        return running.entrySet().stream()
                .filter(node -> node.getValue().status().serves())
                .map(Map.Entry::getKey)
                .findFirst();
    }

    /** Returns the counts of the serving node's table. */
    public ServerStatus.Counts table() {
        return Objects.requireNonNull(running.get(leader())).status().table();
    }

    /** Describes what remains in the serving node's table. */
    public List<String> leftovers() {
        List<String> left = new ArrayList<>();
        if (table().locks() > 0) {
            left.add("locks " + table().locks());
        }
        if (table().sessions() > 0) {
            left.add("sessions " + table().sessions());
        }
        return left;
    }

    @Override
    public void close() {
        List.copyOf(running.keySet()).forEach(this::stop);
    }
}

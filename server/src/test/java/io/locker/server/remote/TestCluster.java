package io.locker.server.remote;

import io.locker.server.InProcessCluster;
import io.locker.server.LockerServer;
import io.locker.server.NodeAddress;
import io.locker.server.SecurityConfig;
import io.locker.server.TestNodes;
import io.locker.server.engine.ServerStatus;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.Collectors;

/** Whole servers in this process, with all their ports on the loopback. */
public final class TestCluster extends InProcessCluster<LockerServer> {
    private final IntFunction<SecurityConfig> security;

    private TestCluster(Path root, int count, IntFunction<SecurityConfig> security) {
        super(root, count, "127.0.0.1");
        this.security = security;
    }

    /** Starts a new cluster, and waits until one of its nodes serves. */
    public static TestCluster start(Path root, int nodes) {
        return start(root, nodes, node -> TestNodes.unprotected());
    }

    /** Starts a new cluster whose nodes are protected, and waits until one of them serves. */
    public static TestCluster start(Path root, int nodes, IntFunction<SecurityConfig> security) {
        TestCluster cluster = new TestCluster(root, nodes, security);
        for (int i = 0; i < nodes; i++) {
            cluster.start(i);
        }
        cluster.leader();
        return cluster;
    }

    @Override
    protected LockerServer open(int node) {
        return TestNodes.start(TestNodes.member(directory(node), address(node), addresses()), security.apply(node));
    }

    @Override
    protected ServerStatus statusOf(LockerServer node) {
        return node.status();
    }

    @Override
    protected void shutDown(LockerServer node) {
        node.close();
    }

    /** Returns the cluster's address for clients. */
    public String uri() {
        return addresses().stream().map(NodeAddress::grpc).collect(Collectors.joining(",", "locker://", ""));
    }

    /** Returns an address that names the cluster's HTTP ports instead of its gRPC ports. */
    public String httpUri() {
        return addresses().stream().map(NodeAddress::http).collect(Collectors.joining(",", "locker://", ""));
    }

    /** All ports of a node. */
    public NodeAddress address(int node) {
        return addresses().get(node);
    }

    /** Returns a node's gRPC port. */
    public int port(int node) {
        return addresses().get(node).grpcPort();
    }

    /** Returns the counts of the serving node's table. */
    public ServerStatus.Counts table() {
        return get(leader()).status().table();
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
}

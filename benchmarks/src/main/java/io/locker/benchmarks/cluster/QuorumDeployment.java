package io.locker.benchmarks.cluster;

import io.locker.benchmarks.cluster.ComparedService.Ports;
import io.locker.testsupport.server.EtcdLaunchConfig;
import io.locker.testsupport.server.FaultProxy;
import io.locker.testsupport.server.ServerLaunchConfig;
import io.locker.testsupport.server.TestServer;
import io.locker.testsupport.server.TestServers;
import io.locker.testsupport.server.ZooKeeperLaunchConfig;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Three nodes of etcd or ZooKeeper with default settings. */
public final class QuorumDeployment implements Deployment {
    private static final int NODES = 3;

    private final String scheme;
    private final Cluster cluster;
    private final PeerNetwork network;
    private final Predicate<TestServer> isInQuorum;

    private QuorumDeployment(String scheme, Cluster cluster, PeerNetwork network, Predicate<TestServer> isInQuorum) {
        this.scheme = scheme;
        this.cluster = cluster;
        this.network = network;
        this.isInQuorum = isInQuorum;
    }

    /** Starts etcd, and waits until a node leads. */
    public static Deployment etcd() {
        PeerNetwork network = new PeerNetwork();
        List<Integer> ports = Ports.free(NODES).peers();
        List<String> urls = ports.stream()
                .map(port -> "http://" + PeerNetwork.HOST + ":" + port)
                .toList();
        String members = IntStream.range(0, NODES)
                .mapToObj(node -> "node-" + node + "=" + urls.get(node))
                .collect(Collectors.joining(","));
        List<ServerLaunchConfig> nodes = new ArrayList<>();
        for (int node = 0; node < NODES; node++) {
            network.addProxy(node, ports.get(node));
            nodes.add(new EtcdLaunchConfig(
                    ports,
                    node,
                    List.of("--initial-advertise-peer-urls=" + urls.get(node), "--initial-cluster=" + members)));
        }
        return new QuorumDeployment(
                "etcd",
                Cluster.of(ComparedService.ETCD, nodes),
                network,
                node -> TextRequest.send(node, "GET /health HTTP/1.0\r\n\r\n").contains("\"health\":\"true\""));
    }

    /** Starts ZooKeeper, and waits until a node leads. */
    public static Deployment zooKeeper() {
        PeerNetwork network = new PeerNetwork();
        List<String> members = new ArrayList<>();
        for (int node = 0; node < NODES; node++) {
            FaultProxy quorum = network.addProxy(node, TestServers.freePort());
            // A leader opens this port only after its election, so a follower can come too early.
            quorum.retryRefusalsFor(Duration.ofSeconds(2));
            FaultProxy election = network.addProxy(node, TestServers.freePort());
            members.add("server." + (node + 1) + "=node-" + node + ":" + quorum.port() + ":" + election.port());
        }
        List<ServerLaunchConfig> nodes = IntStream.range(0, NODES)
                .mapToObj(node -> zooKeeperNode(node, members))
                .toList();
        return new QuorumDeployment(
                "zookeeper",
                Cluster.of(ComparedService.ZOOKEEPER, nodes),
                network,
                node -> TextRequest.send(node, "srvr").contains("Mode: "));
    }

    /** A node listens where its own name resolves to, and resolves the others' names to the proxies. */
    private static ServerLaunchConfig zooKeeperNode(int index, List<String> members) {
        List<String> javaOptions = new ArrayList<>(ZooKeeperLaunchConfig.PLAIN.javaOptions());
        javaOptions.add(JavaNodeCommand.hostsOption(IntStream.range(0, NODES)
                .mapToObj(node -> (node == index ? "127.0.0.1" : PeerNetwork.HOST) + " node-" + node)
                .toList()));
        return new ZooKeeperLaunchConfig(members, index + 1, javaOptions);
    }

    @Override
    public Optional<PeerNetwork> network() {
        return Optional.of(network);
    }

    @Override
    public String address() {
        return scheme + "://" + cluster.address();
    }

    @Override
    public List<TestServer> servers() {
        return cluster.servers();
    }

    @Override
    public TestServer leader() {
        return cluster.leader().server();
    }

    /** A leader that has just resumed from a freeze may still believe that it leads. */
    @Override
    public boolean isHealthy() {
        return servers().stream().allMatch(isInQuorum) && cluster.hasOneLeader();
    }
}

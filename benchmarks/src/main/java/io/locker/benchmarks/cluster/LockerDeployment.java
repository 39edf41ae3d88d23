package io.locker.benchmarks.cluster;

import io.locker.benchmarks.cluster.ComparedService.Ports;
import io.locker.remote.ClusterAdminClient;
import io.locker.testsupport.server.ServerLaunchConfig;
import io.locker.testsupport.server.TestServer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Three nodes of Locker's server with default settings. All are named {@code localhost}, which they resolve to the
 * proxies, if there are any.
 */
public final class LockerDeployment implements Deployment {
    private static final int NODES = 3;
    private static final String HOST = "localhost";
    private static final Duration STATUS_TIMEOUT = Duration.ofSeconds(2);

    private final Cluster cluster;
    private final Optional<PeerNetwork> network;

    private LockerDeployment(Cluster cluster, Optional<PeerNetwork> network) {
        this.cluster = cluster;
        this.network = network;
    }

    /** Starts the proxies and the nodes, and waits until a node serves. */
    public static LockerDeployment start() {
        Ports ports = Ports.free(NODES);
        PeerNetwork network = new PeerNetwork();
        // The optimizing compiler would take the processors from other set-ups after each restart.
        List<String> javaOptions = List.of(
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                JavaNodeCommand.hostsOption(List.of(PeerNetwork.HOST + " " + HOST)));
        List<ServerLaunchConfig> nodes = new ArrayList<>();
        for (int node = 0; node < NODES; node++) {
            network.addProxy(node, ports.peers().get(node));
            nodes.add(LockerNodes.node(HOST, ports, node, javaOptions));
        }
        return new LockerDeployment(Cluster.of(ComparedService.LOCKER, nodes), Optional.of(network));
    }

    /** Starts nodes that reach each other directly, and waits until one serves. */
    public static LockerDeployment startWithoutProxies(List<String> javaOptions) {
        Ports ports = Ports.free(NODES);
        List<ServerLaunchConfig> nodes = IntStream.range(0, NODES)
                .<ServerLaunchConfig>mapToObj(node -> LockerNodes.node(HOST, ports, node, javaOptions))
                .toList();
        return new LockerDeployment(Cluster.of(ComparedService.LOCKER, nodes), Optional.empty());
    }

    @Override
    public Optional<PeerNetwork> network() {
        return network;
    }

    @Override
    public String address() {
        return "locker://" + cluster.address().replace("127.0.0.1", HOST);
    }

    @Override
    public List<TestServer> servers() {
        return cluster.servers();
    }

    @Override
    public TestServer leader() {
        return cluster.leader().server();
    }

    /** Makes the check of {@code locker cluster status --check}. */
    @Override
    public boolean isHealthy() {
        return health().isHealthy();
    }

    @Override
    public String describeHealth() {
        return health().toString();
    }

    private ClusterAdminClient.Health health() {
        try (ClusterAdminClient admin = ClusterAdminClient.open(address(), STATUS_TIMEOUT)) {
            return admin.health();
        }
    }
}

package io.locker.benchmarks.cluster;

import io.locker.benchmarks.cluster.ComparedService.Ports;
import io.locker.remote.ClusterAdminClient;
import io.locker.testsupport.server.FaultProxy;
import io.locker.testsupport.server.FaultProxy.Direction;
import io.locker.testsupport.server.ServerLaunchConfig;
import io.locker.testsupport.server.TestServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Three nodes of Locker's server with default settings, which can be cut off from each other while clients still reach
 * them all.
 *
 * <p>All nodes are named {@code localhost}, and listen on 127.0.0.1. Each node resolves that name to a loopback address
 * of its own, where a proxy listens on each node's peer port. So every pair of nodes has a proxy for each direction,
 * and a partition needs no root rights.
 */
public final class LockerDeployment implements Deployment {
    private static final int NODES = 3;
    private static final String HOST = "localhost";
    private static final Duration STATUS_TIMEOUT = Duration.ofSeconds(2);

    private final Cluster cluster;
    private final List<Link> links;

    /** The proxy for the connections that one node opens to another. */
    private record Link(int from, int to, FaultProxy proxy) {}

    private LockerDeployment(Cluster cluster, List<Link> links) {
        this.cluster = cluster;
        this.links = links;
    }

    /** Starts the proxies and the nodes, and waits until a node serves. */
    public static LockerDeployment start() {
        Ports ports = Ports.free(NODES);
        List<Link> links = new ArrayList<>();
        List<ServerLaunchConfig> nodes = new ArrayList<>();
        for (int from = 0; from < NODES; from++) {
            String proxyHost = "127.0.0." + (2 + from);
            for (int to = 0; to < NODES; to++) {
                int port = ports.peers().get(to);
                links.add(new Link(from, to, new FaultProxy(new InetSocketAddress(proxyHost, port), port)));
            }
            nodes.add(new LockerLaunchConfig(
                    HOST, ports, from, List.of("-Djdk.net.hosts.file=" + writeHostsFile(proxyHost))));
        }
        return new LockerDeployment(Cluster.of(ComparedService.LOCKER, nodes), links);
    }

    private static Path writeHostsFile(String address) {
        try {
            Path file = Files.createTempFile("locker-hosts-", "");
            file.toFile().deleteOnExit();
            return Files.writeString(file, address + " " + HOST + "\n");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Holds back all data between this node and the others. */
    public void isolate(TestServer node) {
        int index = servers().indexOf(node);
        for (Link link : links) {
            if ((link.from() == index) != (link.to() == index)) {
                List.of(Direction.values()).forEach(link.proxy()::block);
            }
        }
    }

    /** Delivers the data that was held back, and lets all nodes reach each other again. */
    public void endPartition() {
        links.forEach(link -> link.proxy().thaw());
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

    @Override
    public void close() {
        cluster.close();
        links.forEach(link -> link.proxy().close());
    }
}

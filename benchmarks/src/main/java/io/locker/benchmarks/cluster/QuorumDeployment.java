package io.locker.benchmarks.cluster;

import io.locker.testsupport.server.EtcdLaunchConfig;
import io.locker.testsupport.server.TestServer;
import io.locker.testsupport.server.ZooKeeperLaunchConfig;
import java.util.List;
import java.util.function.Predicate;

/** Three nodes of etcd or ZooKeeper with default settings. */
public final class QuorumDeployment implements Deployment {
    private static final int NODES = 3;

    private final String scheme;
    private final Cluster cluster;
    private final Predicate<TestServer> isInQuorum;

    private QuorumDeployment(String scheme, Cluster cluster, Predicate<TestServer> isInQuorum) {
        this.scheme = scheme;
        this.cluster = cluster;
        this.isInQuorum = isInQuorum;
    }

    /** Starts etcd, and waits until a node leads. */
    public static Deployment etcd() {
        return new QuorumDeployment(
                "etcd",
                Cluster.of(ComparedService.ETCD, EtcdLaunchConfig.cluster(NODES)),
                node -> TextRequest.send(node, "GET /health HTTP/1.0\r\n\r\n").contains("\"health\":\"true\""));
    }

    /** Starts ZooKeeper, and waits until a node leads. */
    public static Deployment zooKeeper() {
        List<String> javaOptions = ZooKeeperLaunchConfig.PLAIN.javaOptions();
        return new QuorumDeployment(
                "zookeeper",
                Cluster.of(ComparedService.ZOOKEEPER, ZooKeeperLaunchConfig.ensemble(NODES, javaOptions)),
                node -> TextRequest.send(node, "srvr").contains("Mode: "));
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

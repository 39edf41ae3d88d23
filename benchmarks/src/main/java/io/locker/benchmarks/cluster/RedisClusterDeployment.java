package io.locker.benchmarks.cluster;

import static io.locker.benchmarks.cluster.TextRequest.redis;

import io.locker.testkit.Await;
import io.locker.testsupport.server.TestServer;
import io.locker.testsupport.server.TestServers;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** A Redis Cluster of three primaries with one replica each, and the default node timeout. */
public final class RedisClusterDeployment implements Deployment {
    private static final int PRIMARIES = 3;
    private static final int SLOTS = 16_384;

    private final List<TestServer> nodes = new ArrayList<>();

    /** Starts the servers, and waits until they have formed a cluster. */
    public RedisClusterDeployment() {
        for (int i = 0; i < 2 * PRIMARIES; i++) {
            int busPort = TestServers.freePort();
            TestServer node =
                    TestServers.own(RedisFileLaunchConfig.server("cluster-enabled yes", "cluster-port " + busPort));
            if (i < PRIMARIES) {
                int last = (i + 1) * SLOTS / PRIMARIES - 1;
                awaitOk(node, "CLUSTER ADDSLOTSRANGE " + (i * SLOTS / PRIMARIES) + " " + last);
            }
            nodes.forEach(other -> awaitOk(other, "CLUSTER MEET 127.0.0.1 " + node.port() + " " + busPort));
            nodes.add(node);
        }
        for (int i = 0; i < PRIMARIES; i++) {
            String id = redis(nodes.get(i), "CLUSTER MYID").lines().toList().get(1);
            awaitOk(nodes.get(PRIMARIES + i), "CLUSTER REPLICATE " + id);
        }
        awaitHealthy();
    }

    private static void awaitOk(TestServer node, String command) {
        Await.until(command, () -> redis(node, command).startsWith("+OK"));
    }

    @Override
    public String address() {
        return nodes.stream().map(node -> "127.0.0.1:" + node.port()).collect(Collectors.joining(",", "redis://", ""));
    }

    @Override
    public List<TestServer> servers() {
        return List.copyOf(nodes);
    }

    /** Returns the primary of Locker's slot. Every other node redirects a request for one of its keys. */
    @Override
    public TestServer leader() {
        return nodes.stream()
                .filter(node -> redis(node, "EXISTS {locker}:revision").startsWith(":"))
                .findFirst()
                .orElseThrow();
    }

    @Override
    public boolean isHealthy() {
        long replicas = nodes.stream()
                .filter(node -> redis(node, "INFO replication").contains("master_link_status:up"))
                .count();
        return replicas == PRIMARIES && nodes.stream().allMatch(RedisClusterDeployment::seesWholeCluster);
    }

    private static boolean seesWholeCluster(TestServer node) {
        String view = redis(node, "CLUSTER NODES");
        return redis(node, "CLUSTER INFO").contains("cluster_state:ok")
                && view.lines().filter(line -> line.contains("slave")).count() == PRIMARIES
                && !view.contains("fail")
                && !view.contains("disconnected");
    }
}

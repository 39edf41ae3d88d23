package io.locker.benchmarks.cluster;

import io.locker.testsupport.server.EtcdLaunchConfig;
import io.locker.testsupport.server.ServerLaunchConfig;
import io.locker.testsupport.server.TestServers;
import io.locker.testsupport.server.ZooKeeperLaunchConfig;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A service that others take locks from. All of them write to the disk before they answer. */
public enum ComparedService {
    /** Locker's own server: Raft's log and its own state are forced to the disk ({@code sync}, {@code syncMeta}). */
    LOCKER,
    /** etcd as it is: its log is forced to the disk unless {@code --unsafe-no-fsync} is given, which it is not. */
    ETCD,
    /** ZooKeeper as it is: {@code forceSync=yes} is its default. */
    ZOOKEEPER;

    /** Starts nodes on this machine. */
    public Cluster start(int nodes, List<String> javaOptions) {
        return Cluster.of(
                this,
                switch (this) {
                    case LOCKER -> {
                        Ports ports = Ports.free(nodes);
                        yield IntStream.range(0, nodes)
                                .<ServerLaunchConfig>mapToObj(i -> LockerNodes.node("127.0.0.1", ports, i, javaOptions))
                                .toList();
                    }
                    case ETCD -> EtcdLaunchConfig.cluster(nodes);
                    case ZOOKEEPER -> {
                        List<String> options = new ArrayList<>(JavaNodeCommand.HEAP);
                        options.add("-Dzookeeper.globalOutstandingLimit=100000");
                        options.addAll(javaOptions);
                        yield ZooKeeperLaunchConfig.ensemble(nodes, options);
                    }
                });
    }

    /** Returns the name, such as {@code etcd}. */
    public String title() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Finds out whether a node leads. */
    boolean leads(Cluster.Node node) {
        return switch (this) {
            case LOCKER -> LockerNodes.leads(node);
            case ETCD -> EtcdLaunchConfig.leads(node.port());
            case ZOOKEEPER -> ZooKeeperLaunchConfig.leads(node.port());
        };
    }

    /**
     * The ports of the nodes, which all have to know before one of them starts.
     *
     * @param clients where clients come
     * @param peers where other nodes come
     * @param elections where other nodes come to choose a leader
     */
    record Ports(List<Integer> clients, List<Integer> peers, List<Integer> elections) {
        static Ports free(int nodes) {
            List<Integer> all = Stream.generate(TestServers::freePort)
                    .distinct()
                    .limit(3L * nodes)
                    .toList();
            return new Ports(all.subList(0, nodes), all.subList(nodes, 2 * nodes), all.subList(2 * nodes, 3 * nodes));
        }

        int nodes() {
            return clients.size();
        }
    }
}

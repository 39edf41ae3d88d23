package io.locker.testsupport.outage;

import io.locker.testsupport.server.TestCluster;
import io.locker.testsupport.server.TestServer;
import java.util.Comparator;
import java.util.List;

/**
 * A running cluster that remains available when one node freezes.
 *
 * @param address the address for clients, with all nodes
 * @param freezeNode freezes the node that clients depend on; also promotes a standby if the cluster does not do so
 *     itself
 * @param stop stops all nodes, including the frozen one
 */
public record OutageCluster(String address, Runnable freezeNode, Runnable stop) implements AutoCloseable {
    /**
     * Chooses the leader as the node to freeze, and lists it first in the address.
     *
     * @param cluster the running nodes
     * @return the cluster for the contract
     */
    public static OutageCluster of(TestCluster cluster) {
        TestServer leader = cluster.leader();
        List<Integer> ports = cluster.ports().stream()
                .sorted(Comparator.comparing(port -> port != leader.port()))
                .toList();
        return new OutageCluster(cluster.url(ports), leader::freeze, cluster::close);
    }

    @Override
    public void close() {
        stop.run();
    }
}

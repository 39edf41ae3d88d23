package io.locker.testsupport.outage;

import io.locker.testsupport.server.TestCluster;
import io.locker.testsupport.server.TestServer;
import java.net.URI;
import java.util.List;

/**
 * A running server that completes a write only when a replica has confirmed it.
 *
 * @param address the address for clients, which names only the leader
 * @param leader the server that takes the writes
 * @param replicas the servers that confirm them
 */
public record ReplicatedServer(String address, TestServer leader, List<TestServer> replicas) implements AutoCloseable {
    /**
     * Finds the leader and the replicas of a cluster.
     *
     * @param cluster the running nodes
     * @return the server for the contract
     */
    public static ReplicatedServer of(TestCluster cluster) {
        TestServer leader = cluster.leader();
        return new ReplicatedServer(
                cluster.url(List.of(leader.port())),
                leader,
                cluster.servers().stream().filter(node -> !node.equals(leader)).toList());
    }

    /** Starts a proxy in front of the leader. */
    ProxiedAddress proxied() {
        return ProxiedAddress.of(address, URI.create(address).getPort());
    }

    /** Freezes the replicas, so that the leader still accepts connections, but can complete no write. */
    BlockedWrites blockWrites() {
        replicas.forEach(TestServer::freeze);
        return () -> replicas.forEach(TestServer::thaw);
    }

    @Override
    public void close() {
        replicas.forEach(TestServer::close);
        leader.close();
    }
}

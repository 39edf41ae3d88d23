package io.locker.redis;

import io.locker.redis.resp.RedisReply;
import io.locker.redis.support.RedisConsole;
import io.locker.testkit.Await;
import io.locker.testsupport.server.RedisLaunchConfig;
import io.locker.testsupport.server.TestServer;
import io.locker.testsupport.server.TestServers;

/** A Redis Cluster of a primary with all slots, and its replica. */
final class ReplicatedShard implements AutoCloseable {
    private final String busPort = Integer.toString(TestServers.freePort());

    final TestServer primary = startNode(busPort);
    final TestServer replica = startNode(Integer.toString(TestServers.freePort()));

    ReplicatedShard() {
        String id = ask(primary, "CLUSTER", "MYID").text();
        ask(primary, "CLUSTER", "ADDSLOTSRANGE", "0", "16383");
        ask(replica, "CLUSTER", "MEET", "127.0.0.1", Integer.toString(primary.port()), busPort);
        awaitReply(replica, id, "CLUSTER", "NODES");
        ask(replica, "CLUSTER", "REPLICATE", id);
        awaitReply(replica, "master_link_status:up", "INFO");
        awaitReply(primary, "cluster_state:ok", "CLUSTER", "INFO");
        // A node announces a replica only after that has received a write.
        try (RedisConsole console = RedisConsole.of(primary.port())) {
            console.awaitReplica();
            Await.until(
                    "the primary announces its replica",
                    () -> console.ask("CLUSTER", "SLOTS").at(0).list().size() == 4);
        }
    }

    /** Promotes the replica without the primary's consent. */
    void promoteReplica() {
        ask(replica, "CLUSTER", "FAILOVER", "TAKEOVER");
    }

    static TestServer startNode(String busPort) {
        return TestServers.own(RedisLaunchConfig.PLAIN.with(
                "--cluster-enabled", "yes", "--cluster-port", busPort, "--repl-diskless-sync-delay", "0"));
    }

    private static void awaitReply(TestServer node, String expected, String... command) {
        Await.until(expected, () -> ask(node, command).text().contains(expected));
    }

    static RedisReply ask(TestServer node, String... command) {
        try (RedisConsole console = RedisConsole.of(node.port())) {
            return console.ask(command);
        }
    }

    @Override
    public void close() {
        replica.close();
        primary.close();
    }
}

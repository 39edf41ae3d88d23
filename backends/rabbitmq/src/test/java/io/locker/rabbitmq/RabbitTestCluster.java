package io.locker.rabbitmq;

import io.locker.testkit.TestProcess;
import io.locker.testsupport.server.RabbitLaunchConfig;
import io.locker.testsupport.server.TestServer;
import io.locker.testsupport.server.TestServers;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/** Three nodes of RabbitMQ in one cluster. */
final class RabbitTestCluster implements AutoCloseable {
    private final List<TestServer> nodes = new ArrayList<>();
    private final TestProcess epmd;

    /** The nodes find each other through one {@code epmd}, which runs separately because any node may be killed. */
    RabbitTestCluster(RabbitLaunchConfig base) {
        int port = TestServers.freePort();
        epmd = TestProcess.command("epmd", "-port", "" + port, "-address", "127.0.0.1")
                .start();
        String name = "locker" + UUID.randomUUID().toString().substring(0, 8);
        RabbitLaunchConfig kind = base.with(
                "cluster_formation.peer_discovery_backend = classic_config",
                "cluster_formation.classic_config.nodes.1 = " + name + "1@localhost",
                "cluster_formation.classic_config.nodes.2 = " + name + "2@localhost",
                "cluster_formation.classic_config.nodes.3 = " + name + "3@localhost");
        for (int i = 1; i <= 3; i++) {
            nodes.add(TestServers.own(kind.withVariables(
                    "RABBITMQ_NODENAME=" + name + i + "@localhost",
                    "RABBITMQ_ERLANG_COOKIE=" + name,
                    "ERL_EPMD_PORT=" + port)));
        }
    }

    @Override
    public void close() {
        nodes.forEach(TestServer::close);
        epmd.close();
    }

    /** The address of all nodes, the one with this number first. */
    String from(int first) {
        StringBuilder hosts = new StringBuilder();
        for (int i = 0; i < 3; i++) {
            hosts.append(i == 0 ? "" : ",")
                    .append("127.0.0.1:")
                    .append(nodes.get((first + i) % 3).port());
        }
        return "rabbitmq://guest:guest@" + hosts + "/";
    }

    TestServer first() {
        return nodes.get(0);
    }
}

package io.locker.testsupport.server;

import io.locker.testkit.TestProcess;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/** Three nodes of RabbitMQ in one cluster. */
public final class RabbitTestCluster implements AutoCloseable {
    private final List<TestServer> nodes = new ArrayList<>();
    private final String name = "locker" + UUID.randomUUID().toString().substring(0, 8);
    private final int epmdPort = TestServers.freePort();
    private final TestProcess epmd;

    /**
     * Starts the nodes. They find each other through one {@code epmd}, which runs separately because any node may be
     * killed.
     *
     * @param base the configuration of each node
     */
    public RabbitTestCluster(RabbitLaunchConfig base) {
        epmd = TestProcess.command("epmd", "-port", "" + epmdPort, "-address", "127.0.0.1")
                .start();
        RabbitLaunchConfig kind = base.with(
                "cluster_formation.peer_discovery_backend = classic_config",
                "cluster_formation.classic_config.nodes.1 = " + name + "1@localhost",
                "cluster_formation.classic_config.nodes.2 = " + name + "2@localhost",
                "cluster_formation.classic_config.nodes.3 = " + name + "3@localhost");
        try {
            for (int i = 1; i <= 3; i++) {
                nodes.add(TestServers.own(kind.withVariables(
                        "RABBITMQ_NODENAME=" + name + i + "@localhost",
                        "RABBITMQ_ERLANG_COOKIE=" + name,
                        "ERL_EPMD_PORT=" + epmdPort)));
            }
        } catch (RuntimeException | Error e) {
            close();
            throw e;
        }
    }

    @Override
    public void close() {
        nodes.forEach(TestServer::close);
        epmd.close();
    }

    /**
     * Returns the address of all nodes.
     *
     * @param first the index of the node that the address names first
     * @return the address
     */
    public String from(int first) {
        StringBuilder hosts = new StringBuilder();
        for (int i = 0; i < 3; i++) {
            hosts.append(i == 0 ? "" : ",")
                    .append("127.0.0.1:")
                    .append(nodes.get((first + i) % 3).port());
        }
        return "rabbitmq://guest:guest@" + hosts + "/";
    }

    /**
     * Returns the node that was started first.
     *
     * @return the node
     */
    public TestServer first() {
        return nodes.get(0);
    }

    /**
     * Returns all nodes.
     *
     * @return the nodes, in the order of their start
     */
    public List<TestServer> nodes() {
        return List.copyOf(nodes);
    }

    /**
     * Evaluates Erlang expressions on a node. Unlike {@code rabbitmqctl eval}, this starts no virtual machine.
     *
     * @param node one of the nodes
     * @param expressions the expressions, which end with a full stop
     * @return {@code {ok, VALUE}}, or other text if the node is down or the evaluation fails
     */
    public String evaluate(TestServer node, String expressions) {
        String program = Programs.need("rabbitmq", "erl_call", "/usr/lib/erlang/bin/erl_call")
                .toString();
        String target = name + (nodes.indexOf(node) + 1) + "@localhost";
        String script = "echo \"$3\" | \"$0\" -sname \"$1\" -c \"$2\" -r -timeout 5 -e";
        return TestProcess.command("sh", "-c", script, program, target, name, expressions)
                .environment("ERL_EPMD_PORT", Integer.toString(epmdPort))
                .run()
                .output()
                .strip();
    }
}

package io.locker.benchmarks.cluster;

import io.locker.testkit.Await;
import io.locker.testkit.Signals;
import io.locker.testsupport.server.RabbitLaunchConfig;
import io.locker.testsupport.server.RabbitTestCluster;
import io.locker.testsupport.server.TestServer;
import java.util.List;

/** Three RabbitMQ nodes with default timeouts. The deployment is healthy only after a client has created the stream. */
public final class RabbitDeployment implements Deployment {
    /** Gives the node's role in the only stream, and fails unless its member of that stream runs. */
    private static final String ROLE = """
            [Queue] = rabbit_amqqueue:list(),
            {ok, Members} = rabbit_stream_coordinator:members(maps:get(name, amqqueue:get_type_state(Queue))),
            {Pid, Role} = maps:get(node(), Members),
            true = is_process_alive(Pid),
            Role.""";

    private static final String LEADER = "{ok, writer}";
    private static final String REPLICA = "{ok, replica}";

    /** By default, the first node would look ten times for the others, which start after it. */
    private final RabbitTestCluster cluster =
            new RabbitTestCluster(RabbitLaunchConfig.PLAIN.with("cluster_formation.discovery_retry_limit = 1"));

    @Override
    public String address() {
        return cluster.from(0);
    }

    @Override
    public List<TestServer> servers() {
        return cluster.nodes();
    }

    @Override
    public TestServer leader() {
        int index = roles().indexOf(LEADER);
        while (index < 0) {
            awaitHealthy();
            index = roles().indexOf(LEADER);
        }
        return servers().get(index);
    }

    @Override
    public boolean isHealthy() {
        return roles().stream().sorted().toList().equals(List.of(REPLICA, REPLICA, LEADER));
    }

    @Override
    public String describeHealth() {
        return roles().toString();
    }

    private List<String> roles() {
        return servers().stream().map(node -> cluster.evaluate(node, ROLE)).toList();
    }

    /** Signals only Erlang's virtual machine, which needs its child processes while it shuts down. */
    @Override
    public void shutDown(TestServer server) {
        Signals.send("TERM", server.pids().get(0));
        Await.until(server + " ends", () -> !server.isAlive());
        server.kill();
    }

    @Override
    public void close() {
        cluster.close();
    }
}

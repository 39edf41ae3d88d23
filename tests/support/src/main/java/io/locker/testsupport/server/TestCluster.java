package io.locker.testsupport.server;

import io.locker.testkit.Await;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;

/** A group of servers that are started together for a test and elect a leader. */
public final class TestCluster implements AutoCloseable {
    private final List<TestServer> servers;
    private final IntPredicate leads;

    /**
     * Starts the servers, and waits until one is the leader.
     *
     * @param members the launch configuration of each server
     * @param leads a predicate that tests whether the server at a port is the leader
     */
    public TestCluster(List<ServerLaunchConfig> members, IntPredicate leads) {
        this.servers = members.stream().map(TestServers::own).toList();
        this.leads = leads;
        leader();
    }

    /**
     * Waits until a server is the leader, and returns that server.
     *
     * @return the leader
     */
    public TestServer leader() {
        List<TestServer> found = new ArrayList<>();
        Await.until(
                Duration.ofMinutes(2),
                "a server leads",
                () -> found.addAll(servers.stream()
                        .filter(server -> leads.test(server.port()))
                        .toList()));
        return found.get(0);
    }

    /**
     * Returns the URL of the cluster.
     *
     * @return a URL with all servers
     */
    public String url() {
        return url(ports());
    }

    /**
     * Returns the URL of the cluster with other ports, such as those of proxies.
     *
     * @param ports one port on the loopback address for each server
     * @return a URL with these ports
     */
    public String url(List<Integer> ports) {
        TestServer first = servers.get(0);
        String hosts = ports.stream().map(port -> "127.0.0.1:" + port).collect(Collectors.joining(","));
        return first.url().replace("127.0.0.1:" + first.port(), hosts);
    }

    /**
     * Returns the ports on which the servers listen for clients.
     *
     * @return one port for each server
     */
    public List<Integer> ports() {
        return servers.stream().map(TestServer::port).toList();
    }

    /**
     * Returns the members.
     *
     * @return the members, in the order of their configurations
     */
    public List<TestServer> servers() {
        return List.copyOf(servers);
    }

    @Override
    public void close() {
        servers.forEach(TestServer::close);
    }
}

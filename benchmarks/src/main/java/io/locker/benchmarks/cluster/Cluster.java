package io.locker.benchmarks.cluster;

import io.locker.testkit.Await;
import io.locker.testsupport.server.LockerNodeLaunchConfig;
import io.locker.testsupport.server.ServerLaunchConfig;
import io.locker.testsupport.server.TestServer;
import io.locker.testsupport.server.TestServers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** The nodes of one service. */
public final class Cluster implements AutoCloseable {
    private static final Duration CHOOSES_WITHIN = Duration.ofSeconds(30);

    private final ComparedService service;
    private final List<Node> nodes;
    private final List<String> httpUrls = new ArrayList<>();

    /**
     * One node.
     *
     * @param server its process
     * @param port where clients come
     */
    public record Node(TestServer server, int port) {}

    private Cluster(ComparedService service, List<Node> nodes) {
        this.service = service;
        this.nodes = nodes;
    }

    static Cluster of(ComparedService service, List<ServerLaunchConfig> kinds) {
        Cluster cluster = new Cluster(service, new ArrayList<>());
        try {
            for (ServerLaunchConfig kind : kinds) {
                TestServer server = TestServers.own(kind);
                cluster.nodes.add(new Node(server, port(server)));
                if (kind instanceof LockerNodeLaunchConfig node) {
                    cluster.httpUrls.add("http://127.0.0.1:" + node.self().httpPort());
                }
            }
            Node _ = cluster.leader();
            return cluster;
        } catch (RuntimeException | Error e) {
            cluster.close();
            throw e;
        }
    }

    private static int port(TestServer server) {
        return Integer.parseInt(server.url().substring(server.url().lastIndexOf(':') + 1));
    }

    /** Returns where clients come, as {@code host:port}, separated by commas. */
    public String address() {
        return String.join(
                ",", nodes.stream().map(node -> "127.0.0.1:" + node.port()).toList());
    }

    /** Returns the URL of each node's HTTP API. Only Locker's server has one. */
    public List<String> httpUrls() {
        return List.copyOf(httpUrls);
    }

    public List<TestServer> servers() {
        return nodes.stream().map(Node::server).toList();
    }

    boolean hasOneLeader() {
        return nodes.stream().filter(service::leads).count() == 1;
    }

    /** Waits until a node leads, and returns it. */
    public Node leader() {
        List<Node> found = new ArrayList<>();
        Await.until(CHOOSES_WITHIN, "a node of " + service.title() + " leads", () -> {
            for (Node node : nodes) {
                if (service.leads(node)) {
                    found.add(node);
                    return true;
                }
            }
            return false;
        });
        return found.get(0);
    }

    @Override
    public void close() {
        nodes.forEach(node -> node.server().close());
    }
}

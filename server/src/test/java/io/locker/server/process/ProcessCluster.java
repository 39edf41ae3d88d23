package io.locker.server.process;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.remote.ClusterAdminClient;
import io.locker.remote.ClusterAdminClient.NodeStatus;
import io.locker.remote.ClusterAdminClient.View;
import io.locker.server.NodeAddress;
import io.locker.server.remote.TestCluster;
import io.locker.testkit.Await;
import io.locker.testsupport.server.LockerNodeLaunchConfig;
import io.locker.testsupport.server.TestServer;
import io.locker.testsupport.server.TestServers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Nodes of one cluster, each in a process of its own. */
final class ProcessCluster implements AutoCloseable {
    private static final Duration STATUS_TIMEOUT = Duration.ofSeconds(1);

    /** The time limit for starting a cluster, even on a busy machine. */
    private static final Duration STARTS = Duration.ofMinutes(1);

    private final List<NodeAddress> addresses;
    private final List<TestServer> servers = new ArrayList<>();

    private ProcessCluster(List<NodeAddress> addresses) {
        this.addresses = addresses;
    }

    /** Starts a new cluster, and waits until one of its nodes serves. */
    static ProcessCluster start(int nodes, String... options) {
        NodeAddress first = TestCluster.freeAddress();
        List<NodeAddress> addresses =
                IntStream.range(0, nodes).mapToObj(i -> neighbour(first, i)).toList();
        return start(addresses.stream()
                .map(self -> member(self, addresses).with(options))
                .toList());
    }

    /** Returns an address that looks like another machine to a node: another loopback address, with the same ports. */
    static NodeAddress neighbour(NodeAddress first, int number) {
        return new NodeAddress("127.0.0." + (1 + number), first.peerPort(), first.grpcPort(), first.httpPort());
    }

    static ProcessCluster start(List<LockerNodeLaunchConfig> kinds) {
        ProcessCluster processes = new ProcessCluster(
                new ArrayList<>(kinds.stream().map(ProcessCluster::addressOf).toList()));
        boolean started = false;
        try {
            processes.servers.addAll(startAll(kinds));
            Await.until(STARTS, "a node serves", () -> processes.serving().isPresent());
            started = true;
            return processes;
        } finally {
            if (!started) {
                processes.close();
            }
        }
    }

    /** Starts nodes concurrently. If one fails to start, the others end when this process does. */
    static List<TestServer> startAll(List<LockerNodeLaunchConfig> kinds) {
        ExecutorService each = Executors.newFixedThreadPool(kinds.size());
        try {
            List<Future<TestServer>> starting = kinds.stream()
                    .map(kind -> each.submit(() -> TestServers.own(kind)))
                    .toList();
            List<TestServer> started = new ArrayList<>();
            for (Future<TestServer> server : starting) {
                started.add(Await.get(server, STARTS));
            }
            return started;
        } catch (ExecutionException e) {
            throw new AssertionError("A node does not start.", e);
        } finally {
            each.shutdown();
        }
    }

    /** Starts one more node, with its own settings. */
    void add(LockerNodeLaunchConfig kind) {
        servers.add(TestServers.own(kind));
        addresses.add(addressOf(kind));
    }

    /** Stops a node gracefully, and starts it with other settings. */
    void replace(int number, LockerNodeLaunchConfig kind) {
        servers.get(number).terminate();
        servers.get(number).close();
        servers.set(number, TestServers.own(kind));
    }

    TestServer node(int number) {
        return servers.get(number);
    }

    NodeAddress address(int number) {
        return addresses.get(number);
    }

    List<NodeAddress> addresses() {
        return List.copyOf(addresses);
    }

    String uri() {
        return addresses.stream().map(NodeAddress::grpc).collect(Collectors.joining(",", "locker://", ""));
    }

    /** Opens a client, which the test must close. */
    Locker open() {
        return Locker.open(uri(), LockerOptions.defaults());
    }

    ClusterAdminClient client() {
        return ClusterAdminClient.open(uri(), Duration.ofSeconds(30));
    }

    /** Waits for a node that serves, and returns its index. */
    int leader() {
        AtomicInteger leader = new AtomicInteger(-1);
        Await.until("a node serves", () -> {
            serving().ifPresent(leader::set);
            return leader.get() >= 0;
        });
        return leader.get();
    }

    /** Returns the index of a node that does not serve. */
    int follower() {
        return (leader() + 1) % servers.size();
    }

    Optional<Integer> serving() {
        try (ClusterAdminClient cluster = ClusterAdminClient.open(uri(), STATUS_TIMEOUT)) {
            List<NodeStatus> nodes = cluster.status();
            return IntStream.range(0, nodes.size())
                    .filter(i -> nodes.get(i).view().filter(View::serves).isPresent())
                    .boxed()
                    .findFirst();
        }
    }

    @Override
    public void close() {
        servers.forEach(TestServer::close);
    }

    /** Configures a node of a cluster. */
    static LockerNodeLaunchConfig member(NodeAddress self, List<NodeAddress> nodes) {
        return new LockerNodeLaunchConfig(
                plain(self), nodes.stream().map(ProcessCluster::plain).toList());
    }

    private static LockerNodeLaunchConfig.Address plain(NodeAddress node) {
        return new LockerNodeLaunchConfig.Address(node.host(), node.peerPort(), node.grpcPort(), node.httpPort());
    }

    private static NodeAddress addressOf(LockerNodeLaunchConfig node) {
        return NodeAddress.parse(node.self().toString());
    }
}

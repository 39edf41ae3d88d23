package io.locker.remote;

import io.grpc.ManagedChannel;
import io.grpc.StatusRuntimeException;
import io.locker.api.BackendUnavailableException;
import io.locker.internal.concurrent.DaemonThreads;
import io.locker.internal.hosts.HostAddress;
import io.locker.spi.HostPort;
import io.locker.spi.TimeSource;
import io.locker.wire.proto.ClusterGrpc;
import io.locker.wire.proto.Proto;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What the nodes of an address report about their clusters, at each of their IP addresses. Not thread-safe. */
final class ClusterIdSurvey {
    /** How long a client waits for a silent node before it relies on the others. */
    static final Duration MAX_WAIT = Duration.ofSeconds(1);

    private final RemoteAddress location;
    private final Map<HostAddress, NodeCluster> reports = new HashMap<>();

    ClusterIdSurvey(RemoteAddress location) {
        this.location = location;
    }

    /** Records a report, unless the address does not list the node. */
    void add(HostAddress node, NodeCluster report) {
        if (location.nodes().contains(node.name())) {
            reports.put(node, report);
        }
    }

    /** Asks all nodes that have not reported yet, concurrently, and waits at most the given time for them. */
    void complete(RemoteChannelFactory network, Duration wait) {
        Set<HostAddress> known = Set.copyOf(reports.keySet());
        Map<HostAddress, NodeCluster> found = new ConcurrentHashMap<>();
        inParallel(location.nodes(), wait, name -> {
            List<HostAddress> missing =
                    lookUp(name).filter(node -> !known.contains(node)).toList();
            inParallel(missing, wait, node -> ask(node, network, wait).ifPresent(report -> found.put(node, report)));
        });
        reports.putAll(found);
    }

    private static Stream<HostAddress> lookUp(HostPort name) {
        try {
            return Stream.of(InetAddress.getAllByName(name.host())).map(ip -> new HostAddress(name, ip));
        } catch (UnknownHostException e) {
            return Stream.empty();
        }
    }

    /** Java's resolver has no timeout, so each task gets a thread that nobody has to wait for. */
    private static <T> void inParallel(List<T> items, Duration wait, Consumer<T> task) {
        CompletableFuture<?>[] tasks = items.stream()
                .map(item -> CompletableFuture.runAsync(
                        () -> task.accept(item), run -> DaemonThreads.start("locker-host-check", run)))
                .toArray(CompletableFuture<?>[]::new);
        // The deadlines of the calls run on the system's clock too.
        TimeSource time = TimeSource.system();
        time.await(time.nanos() + wait.toNanos(), CompletableFuture.allOf(tasks));
    }

    private Optional<NodeCluster> ask(HostAddress node, RemoteChannelFactory network, Duration wait) {
        ManagedChannel channel = network.channel(node.name(), node.socketAddress());
        try {
            Proto.IdentifyResponse response = ClusterGrpc.newBlockingStub(channel)
                    .withDeadlineAfter(wait.toNanos(), TimeUnit.NANOSECONDS)
                    .identify(Proto.IdentifyRequest.getDefaultInstance());
            return Optional.of(new NodeCluster(response.getClusterId(), response.getLeaderHasId()));
        } catch (StatusRuntimeException e) {
            HostPort grpc = GrpcPortDiscovery.isLikely(e) ? GrpcPortDiscovery.grpc(node, location.security()) : null;
            return grpc == null
                            || location.nodes().contains(grpc)
                            || !location.nodes().contains(node.name())
                    ? Optional.empty()
                    : ask(new HostAddress(grpc, node.ip()), network, wait);
        } finally {
            channel.shutdownNow();
        }
    }

    boolean isEmpty() {
        return reports.isEmpty();
    }

    /** Returns the ids that were reported, in order. */
    List<String> ids() {
        return reports.values().stream()
                .map(NodeCluster::id)
                .filter(id -> !id.isEmpty())
                .distinct()
                .sorted()
                .toList();
    }

    /** Returns the nodes that have reported an id. */
    Set<HostPort> nodesOf(String id) {
        return reports.entrySet().stream()
                .filter(report -> report.getValue().id().equals(id))
                .map(report -> report.getKey().name())
                .collect(Collectors.toSet());
    }

    /** Returns a report that rules out a leader with the given id; empty if there is none. */
    Optional<NodeCluster> excluding(String leaderId) {
        return reports.values().stream()
                .filter(report -> report.excludes(leaderId))
                .findFirst();
    }

    /** Describes an address whose nodes belong to several clusters; empty if they do not. */
    Optional<String> conflict() {
        return ids().size() < 2
                ? Optional.empty()
                : Optional.of("The nodes of the address belong to different clusters, each of which would grant the"
                        + " same lock; list only the nodes of one cluster."
                        + ids().stream()
                                .map(id -> " clusterId=" + id + " nodes=" + nodesOf(id))
                                .collect(Collectors.joining()));
    }

    /** Throws a lasting {@link BackendUnavailableException} if the nodes belong to several clusters. */
    void requireOneCluster() {
        Optional<String> conflict = conflict();
        if (conflict.isPresent()) {
            throw BackendUnavailableException.lasting(conflict.get(), null);
        }
    }
}

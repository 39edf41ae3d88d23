package io.locker.remote;

import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.MetadataUtils;
import io.locker.api.BackendUnavailableException;
import io.locker.api.NotPermittedException;
import io.locker.internal.hosts.HostAddress;
import io.locker.spi.BackendUri;
import io.locker.spi.Checkup;
import io.locker.spi.HostPort;
import io.locker.wire.GrpcMetadataKeys;
import io.locker.wire.proto.ClusterGrpc;
import io.locker.wire.proto.ClusterGrpc.ClusterBlockingStub;
import io.locker.wire.proto.Proto;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A client that queries the status of a lock server's nodes and manages their membership and leadership. Thread-safe;
 * every method blocks for at most the given timeout.
 */
public final class ClusterAdminClient implements AutoCloseable {
    private static final long PROBE_NANOS = TimeUnit.SECONDS.toNanos(10);

    private static final long SURVEY_NANOS = TimeUnit.SECONDS.toNanos(5);
    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final int CATCH_UP_POLLS = 5;

    private final RemoteAddress location;
    private final Duration timeout;
    private final RemoteChannelFactory network;

    ClusterAdminClient(RemoteAddress location, Duration timeout) {
        this.location = location;
        this.timeout = timeout;
        network = new RemoteChannelFactory(location.security());
    }

    /**
     * The status of one node listed in the address.
     *
     * @param view the node's response; empty if it did not respond
     * @param failure why the node has stopped or does not respond; empty if it is running normally
     * @param dataFault what has happened to the node's data directory; empty if it is in place, or if that is unknown
     */
    public record NodeStatus(String address, Optional<View> view, String failure, String dataFault, Space space) {
        /** Creates the status of a node that reports neither a fault of its data directory nor its space. */
        public NodeStatus(String address, Optional<View> view, String failure) {
            this(address, view, failure, "", new Space(0, 0, 0, 0, new Disk("", 0)));
        }
    }

    /**
     * The space of a node, in bytes. A number is zero if it is unknown.
     *
     * @param diskFree the usable space on the data directory's file system
     * @param table the memory of the lock table, which only the leader measures
     * @param tableLimit the memory above which the leader refuses new sessions and claims
     */
    public record Space(long diskFree, long diskSize, long table, long tableLimit, Disk disk) {
        /**
         * Describes a disk that hangs or {@linkplain Checkup#isNearlyFull is nearly full}.
         *
         * @return the description; empty if the disk works and has room, or if that is unknown
         */
        public String diskFault() {
            if (disk.hangs()) {
                return "The disk hangs, so the node confirms no write. fsyncRunningMillis=" + disk.fsyncRunningMillis();
            }
            return Checkup.isNearlyFull(diskFree, diskSize)
                    ? "The disk is full or nearly full; delete other files, or enlarge it. freeBytes=" + diskFree
                    : "";
        }
    }

    /**
     * The disk that has a node's data directory.
     *
     * @param fileSystem the type of its file system; empty if the node does not report its disk
     * @param fsyncRunningMillis the age of the write in progress; zero if there is none
     */
    public record Disk(String fileSystem, long fsyncRunningMillis) {
        /** A write that takes a client's default request timeout is of no use to it. */
        private static final long HANGS_MILLIS = 5_000;

        boolean hangs() {
            return fsyncRunningMillis >= HANGS_MILLIS;
        }
    }

    /**
     * The state that a node reports.
     *
     * @param node the node's name, which is its peer address
     * @param serves whether it serves clients
     * @param table the counts of its table, as far as it has applied the log
     * @param waitsFor what the node needs before it joins the cluster; empty if it has joined
     */
    public record View(String node, boolean serves, Leadership lead, TableStatus table, String waitsFor) {}

    /**
     * The leader and the members of a cluster.
     *
     * @param leader the leader; empty if unknown
     * @param addresses the client address of each member, by name
     * @param clusterId the id of the cluster; empty if the node has not learned it
     */
    public record Leadership(
            long term, String leader, List<String> members, Map<String, String> addresses, String clusterId) {
        public Leadership {
            members = List.copyOf(members);
            addresses = Map.copyOf(addresses);
        }
    }

    /**
     * The statistics of a node's lock table.
     *
     * @param applied how many entries of the log were applied
     * @param locks the number of locks that are not idle
     */
    public record TableStatus(long applied, int sessions, int locks) {}

    /** The role of a node in its cluster. */
    public enum Role {
        /** The node leads, and serves clients. */
        SERVES,
        /** The node is a member, and is in contact with the leader. */
        FOLLOWS,
        /** The node is not aware of any leader that serves clients. */
        NO_LEADER,
        /** The node does not vote until the cluster admits it. */
        WAITS_TO_JOIN,
        /** The leader does not count the node as a member. */
        NOT_A_MEMBER,
        /** A failure has stopped the node. */
        STOPPED,
        /** The node did not respond to this client. */
        UNREACHABLE,
        /** The node belongs to another cluster than the first node that reported an id. */
        OTHER_CLUSTER;

        /** Returns the role as one word, such as {@code no-leader}. */
        public String word() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    /**
     * A node of the cluster, with its status and role.
     *
     * @param name the node's peer address; empty if unknown
     * @param member whether the leader counts it as a member; false if no leader responded
     * @param lag how many entries it is behind the leader; empty unless it serves, or follows a leader that responded
     */
    public record Node(String name, NodeStatus status, Role role, boolean member, OptionalLong lag) {
        /**
         * Returns whether the node is a member that serves, or follows without lag, and has its data directory on a
         * working disk with room.
         */
        public boolean isHealthy() {
            return member
                    && lag.equals(OptionalLong.of(0))
                    && status.dataFault().isEmpty()
                    && status.space().diskFault().isEmpty();
        }
    }

    /** The role of each node, from the responses of all: first the nodes of the address, then the other members. */
    public record Health(List<Node> nodes) {
        public Health {
            nodes = List.copyOf(nodes);
        }

        /** Returns whether any node serves clients. */
        public boolean serves() {
            return nodes.stream().anyMatch(node -> node.role() == Role.SERVES);
        }

        /**
         * Returns the nodes that keep the cluster from being healthy: members that do not follow or that lag, and a
         * second node that serves.
         *
         * @return the nodes; empty if the cluster is healthy, or if no node serves clients
         */
        public List<Node> unhealthy() {
            return nodes.stream()
                    .filter(node -> (node.member() || node.role() == Role.SERVES) && !node.isHealthy())
                    .toList();
        }

        /**
         * Returns whether one node serves, and all other members follow it without lag.
         *
         * @return whether the cluster tolerates as many failures as its size allows
         */
        public boolean isHealthy() {
            return serves() && unhealthy().isEmpty() && foreign().isEmpty();
        }

        /** Returns the addresses of the nodes that belong to another cluster. */
        public List<String> foreign() {
            return nodes.stream()
                    .filter(node -> node.role() == Role.OTHER_CLUSTER)
                    .map(node -> node.status().address())
                    .toList();
        }
    }

    /**
     * Creates a client, which connects on first use and must be closed.
     *
     * @param address the address of the lock server, such as {@code locker://one,two}
     * @param timeout the timeout of one request
     * @throws IllegalArgumentException if the address is not that of a lock server
     */
    public static ClusterAdminClient open(String address, Duration timeout) {
        BackendUri uri = BackendUri.parse(address);
        if (!RemoteBackendProvider.SCHEMES.contains(uri.scheme())) {
            throw new IllegalArgumentException(
                    "Only Locker's own server has nodes to administer; use a locker:// address. address=" + uri);
        }
        return new ClusterAdminClient(RemoteAddress.of(uri), timeout);
    }

    /** Requests the status of every node in the address, in its order, including nodes that do not respond. */
    public List<NodeStatus> status() {
        return location.nodes().stream().map(this::status).toList();
    }

    /**
     * Queries the nodes of the address and all other members, and determines the role of each. A follower gets about
     * half a second to apply what the leader had applied when it responded, and a write to disk gets five seconds.
     */
    public Health health() {
        ClusterSurvey survey = new ClusterSurvey(location.nodes(), node -> afterFsync(() -> status(node)));
        for (int poll = 0; poll < CATCH_UP_POLLS && survey.askLaggingAgain(); poll++) {
            LockSupport.parkNanos(PAUSE_NANOS);
        }
        return survey.health();
    }

    /** Asks a node until its write in progress has ended or hangs, because a young write may do either. */
    static NodeStatus afterFsync(Supplier<NodeStatus> ask) {
        long earlier = 0;
        while (true) {
            NodeStatus status = ask.get();
            Disk disk = status.space().disk();
            if (disk.hangs() || disk.fsyncRunningMillis() <= earlier) {
                return status;
            }
            earlier = disk.fsyncRunningMillis();
            LockSupport.parkNanos(PAUSE_NANOS);
        }
    }

    /** Returns the names of the nodes that respond at any IP address of the address's own hosts. */
    Set<String> addressedNodes() {
        return location.nodes().stream()
                .flatMap(node -> HostAddress.lookUp(node).stream())
                .flatMap(address -> nameAt(address).stream())
                .collect(Collectors.toSet());
    }

    private Optional<String> nameAt(HostAddress address) {
        try {
            return Optional.of(ask(address, this::probe).getNode());
        } catch (StatusRuntimeException e) {
            return Optional.empty();
        }
    }

    /** Returns the version of a node; empty if the node does not respond. */
    String version(HostPort node) {
        try {
            return ask(node, stub -> stub.status(Proto.StatusRequest.getDefaultInstance()))
                    .getVersion();
        } catch (StatusRuntimeException e) {
            return "";
        }
    }

    NodeStatus status(HostPort node) {
        try {
            Proto.StatusResponse said = ask(node, stub -> stub.status(Proto.StatusRequest.getDefaultInstance()));
            View view = new View(
                    said.getNode(),
                    said.getServes(),
                    new Leadership(
                            said.getTerm(),
                            said.getLeader(),
                            said.getMembersList(),
                            said.getMemberAddressesMap(),
                            said.getClusterId()),
                    new TableStatus(said.getApplied(), said.getSessions(), said.getLocks()),
                    said.getWaitsFor());
            Space space = new Space(
                    said.getDiskFreeBytes(),
                    said.getDiskSizeBytes(),
                    said.getTableBytes(),
                    said.getTableLimitBytes(),
                    new Disk(said.getFileSystem(), said.getFsyncRunningMillis()));
            return new NodeStatus(node.toString(), Optional.of(view), said.getFailure(), said.getDataFault(), space);
        } catch (StatusRuntimeException e) {
            String why = String.valueOf(failure(node, e).getMessage());
            return new NodeStatus(node.toString(), Optional.empty(), why);
        }
    }

    /**
     * Adds a node, and returns when it counts toward majorities.
     *
     * @param node the node's peer address; the node must be running and waiting to join
     * @throws BackendUnavailableException if there is no leader, or the change failed; the message distinguishes the
     *     two cases
     */
    public void add(String node) {
        Proto.AddNodeRequest request =
                Proto.AddNodeRequest.newBuilder().setNode(node).build();
        change(stub -> stub.addNode(request));
    }

    /**
     * Removes the node with a peer address, and returns when it no longer counts toward majorities.
     *
     * @throws BackendUnavailableException if there is no leader, or the change failed; the message distinguishes the
     *     two cases
     */
    public void remove(String node) {
        Proto.RemoveNodeRequest request =
                Proto.RemoveNodeRequest.newBuilder().setNode(node).build();
        change(stub -> stub.removeNode(request));
    }

    /**
     * Transfers leadership to another node, and returns when that node leads.
     *
     * @param node the new leader's peer address; empty for the node with the longest log
     * @throws BackendUnavailableException if there is no leader, or the change failed; the message distinguishes the
     *     two cases
     */
    public void transfer(String node) {
        Proto.TransferLeadRequest request =
                Proto.TransferLeadRequest.newBuilder().setNode(node).build();
        change(stub -> stub.transferLead(request));
    }

    /**
     * Writes the leader's lock table to a new file, as of a moment between the call and its return. The file appears
     * only when it is complete and on disk.
     *
     * @throws BackendUnavailableException if there is no leader, or the back-up failed; the message distinguishes the
     *     two cases
     * @throws IOException if the file already exists, or cannot be written
     */
    public void backup(Path file) throws IOException {
        try (BackupFileWriter into = new BackupFileWriter(file)) {
            change(stub -> {
                into.begin();
                stub.backUp(Proto.BackUpRequest.getDefaultInstance())
                        .forEachRemaining(part -> into.add(part.getBytes()));
            });
            into.finish();
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    /** Asks the nodes of the address for their clusters, which needs no permission. */
    ClusterIdSurvey clusterIds() {
        ClusterIdSurvey survey = new ClusterIdSurvey(location);
        survey.complete(network, Duration.ofNanos(Math.min(SURVEY_NANOS, timeout.toNanos())));
        return survey;
    }

    /** Asks the nodes in turn until one leads. The leader's refusal is final. */
    private void change(Consumer<ClusterBlockingStub> change) {
        clusterIds().requireOneCluster();
        BackendUnavailableException worst = new BackendUnavailableException("The cluster has no leader.", null);
        boolean answered = false;
        for (HostPort node : location.nodes()) {
            try {
                changeAt(node, change);
                return;
            } catch (StatusRuntimeException e) {
                BackendUnavailableException failure = failure(node, e);
                if (isRefusedChange(e)) {
                    throw failure;
                }
                boolean isAnswer = RemoteErrors.isRefusal(e);
                worst = answered && !isAnswer ? worst : failure; // prefer the error of a node that responded
                answered |= isAnswer;
            }
        }
        throw worst;
    }

    private static boolean isRefusedChange(StatusRuntimeException why) {
        Status.Code code = why.getStatus().getCode();
        return code == Status.Code.FAILED_PRECONDITION || code == Status.Code.INVALID_ARGUMENT;
    }

    private void changeAt(HostPort node, Consumer<ClusterBlockingStub> change) {
        try {
            ask(node, stub -> done(change, stub, node, NodeCluster.UNKNOWN));
        } catch (StatusRuntimeException e) {
            HostPort leader = RemoteErrors.leader(e);
            if (leader == null || leader.equals(node)) {
                throw e;
            }
            ask(leader, stub -> done(change, stub, leader, NodeCluster.of(e)));
        }
    }

    /**
     * A change may take many minutes, so a quick status request first checks whether the node is frozen. The node must
     * belong to the cluster that has redirected the client to it.
     */
    private Object done(
            Consumer<ClusterBlockingStub> change, ClusterBlockingStub stub, HostPort node, NodeCluster expected) {
        String id = expected.id();
        try {
            id = probe(stub).getClusterId();
        } catch (StatusRuntimeException e) {
            if (e.getStatus().getCode() == Status.Code.DEADLINE_EXCEEDED) {
                throw e;
            }
        }
        if (expected.excludes(id)) {
            throw RemoteErrors.notServing(
                    String.valueOf(expected.ledElsewhere(node, id).getMessage()));
        }
        Metadata headers = new Metadata();
        headers.put(GrpcMetadataKeys.CLUSTER_ID, expected.id());
        change.accept(stub.withInterceptors(MetadataUtils.newAttachHeadersInterceptor(headers)));
        return stub;
    }

    private static BackendUnavailableException failure(HostPort node, StatusRuntimeException why) {
        Status status = why.getStatus();
        return switch (status.getCode()) {
            case FAILED_PRECONDITION, INVALID_ARGUMENT ->
                new BackendUnavailableException(String.valueOf(status.getDescription()), why);
            case PERMISSION_DENIED -> throw new NotPermittedException(String.valueOf(status.getDescription()), why);
            default ->
                RemoteErrors.isRefusal(why) ? RemoteErrors.refused(node, why) : RemoteErrors.unreachable(node, why);
        };
    }

    private <T> T ask(HostPort node, Function<ClusterBlockingStub, T> call) {
        return ask(respondingAddress(node), call);
    }

    private <T> T ask(HostAddress address, Function<ClusterBlockingStub, T> call) {
        try {
            return askAt(address, call);
        } catch (StatusRuntimeException e) {
            HostPort other =
                    GrpcPortDiscovery.isLikely(e) ? GrpcPortDiscovery.grpc(address, location.security()) : null;
            if (other == null) {
                throw e;
            }
            return askAt(new HostAddress(other, address.ip()), call);
        }
    }

    /** Finds a responding address by a status request, because a change must not be sent twice. */
    private HostAddress respondingAddress(HostPort node) {
        List<HostAddress> all = HostAddress.lookUp(node);
        return all.stream()
                .filter(address -> all.size() == 1 || responds(address))
                .findFirst()
                .orElse(all.getFirst());
    }

    private boolean responds(HostAddress address) {
        try {
            askAt(address, this::probe);
            return true;
        } catch (StatusRuntimeException e) {
            return RemoteErrors.isRefusal(e) || GrpcPortDiscovery.isLikely(e);
        }
    }

    private Proto.StatusResponse probe(ClusterBlockingStub stub) {
        return stub.withDeadlineAfter(Math.min(PROBE_NANOS, timeout.toNanos()), TimeUnit.NANOSECONDS)
                .status(Proto.StatusRequest.getDefaultInstance());
    }

    private <T> T askAt(HostAddress node, Function<ClusterBlockingStub, T> call) {
        ManagedChannel channel = network.channel(node.name(), node.socketAddress());
        try {
            ClusterBlockingStub stub =
                    ClusterGrpc.newBlockingStub(channel).withDeadlineAfter(timeout.toNanos(), TimeUnit.NANOSECONDS);
            return call.apply(withToken(stub, location.token().text()));
        } finally {
            channel.shutdownNow();
        }
    }

    private static ClusterBlockingStub withToken(ClusterBlockingStub stub, @Nullable String token) {
        if (token == null) {
            return stub;
        }
        Metadata headers = new Metadata();
        headers.put(GrpcMetadataKeys.AUTHORIZATION, "Bearer " + token);
        return stub.withInterceptors(MetadataUtils.newAttachHeadersInterceptor(headers));
    }

    @Override
    public void close() {
        network.close();
    }
}

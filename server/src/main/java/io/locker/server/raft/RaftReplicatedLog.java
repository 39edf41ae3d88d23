package io.locker.server.raft;

import com.alipay.sofa.jraft.Node;
import com.alipay.sofa.jraft.RaftGroupService;
import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.closure.ReadIndexClosure;
import com.alipay.sofa.jraft.core.NodeImpl;
import com.alipay.sofa.jraft.core.State;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.entity.Task;
import com.alipay.sofa.jraft.error.RaftError;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import com.alipay.sofa.jraft.util.ThreadPoolsFactory;
import io.locker.server.log.ClusterIdStatus;
import io.locker.server.log.LogException;
import io.locker.server.log.LogStateMachine;
import io.locker.server.log.LogStatus;
import io.locker.server.log.ReplicatedLog;
import io.locker.server.raft.membership.BootstrapDecision;
import io.locker.server.raft.membership.CatchUpTracker;
import io.locker.server.raft.membership.ClusterIdGuard;
import io.locker.server.raft.membership.ClusterJoin;
import io.locker.server.raft.membership.MembershipChanges;
import io.locker.server.raft.membership.PeerDiscoveryResponse;
import io.locker.server.raft.membership.PeerStatusClient;
import io.locker.server.raft.membership.ReplicaState;
import io.locker.server.raft.membership.SecondClusterGuard;
import io.locker.server.raft.node.PeerIds;
import io.locker.server.raft.node.RaftCalls;
import io.locker.server.raft.node.RaftSettings;
import io.locker.server.raft.storage.DataDirectory;
import io.locker.server.raft.storage.FsyncListener;
import io.locker.server.raft.storage.OfflineLogReader;
import io.locker.server.raft.storage.RaftStateMachine;
import io.locker.server.raft.storage.RocksSettings;
import io.locker.server.raft.storage.SnapshotBootstrap;
import io.locker.server.raft.storage.SnapshotVerifier;
import io.locker.server.raft.storage.TornRecordRepair;
import io.locker.server.raft.transport.PeerCallFilter;
import io.locker.server.raft.transport.PeerNodeOptions;
import io.locker.server.raft.transport.PeerServer;
import io.locker.server.tls.ReloadingTls;
import io.locker.spi.TimeSource;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A replicated log based on SOFAJRaft, which runs Raft over TCP and forces every entry and vote to disk before it takes
 * effect. A node with an empty data directory joins only once it is sure that it has lost no data; see
 * {@link BootstrapDecision}.
 */
public final class RaftReplicatedLog implements ReplicatedLog {
    private static final int CONFIRM_SECONDS = 2;

    private final RaftSettings settings;
    private final Optional<ReloadingTls> tls;
    private final DataDirectory directory;
    private final FsyncListener fsyncs;
    private final RaftStateMachine adapter;
    private final PeerServer port;
    private final PeerStatusClient statusClient;
    private final PeerStatusClient.PeerStatusResponder responder =
            new PeerStatusClient.PeerStatusResponder(this::answer);
    private final MembershipChanges members;
    private final ClusterJoin clusterJoin;
    private final SecondClusterGuard guard;
    private final CatchUpTracker catchUp = new CatchUpTracker();
    private final SnapshotVerifier snapshots;
    private final ClusterIdGuard idGuard;

    /** Sends the queries of both guards, which the nodes of other clusters must answer too. */
    private final PeerStatusClient anonymousClient;

    private final AtomicBoolean closed = new AtomicBoolean();
    private final Object changing = new Object();
    private volatile @Nullable RaftGroupService service;
    private volatile long applied;

    private RaftReplicatedLog(
            RaftSettings settings,
            Optional<ReloadingTls> tls,
            DataDirectory directory,
            LogStateMachine machine,
            FsyncListener fsyncs) {
        this.fsyncs = fsyncs;
        this.settings = settings;
        this.tls = tls;
        this.directory = directory;
        guard = new SecondClusterGuard(settings.directory(), new JoiningRaftLog());
        snapshots = new SnapshotVerifier(Path.of(directory.part("snapshot")), machine, this::node);
        adapter = new RaftStateMachine(machine, guard::membersCommitted, snapshots);
        anonymousClient = new PeerStatusClient(tls, () -> "");
        idGuard = new ClusterIdGuard(
                settings.directory(), new JoiningRaftLog(), anonymousClient::disconnect, TimeSource.system());
        statusClient = new PeerStatusClient(tls, idGuard::id);
        members = new MembershipChanges(this::node, this::standing, statusClient);
        clusterJoin = new ClusterJoin(new JoiningRaftLog(), statusClient, settings);
        port = PeerServer.open(
                PeerIds.parse(settings.address()),
                settings.listen(),
                new PeerNodeOptions(tls),
                responder,
                new PeerCallFilter.Checks(this::admits, idGuard::check));
        port.onAppend(this::heardFromLeader);
    }

    private void start(TimeSource time) {
        BootstrapDecision role = new BootstrapDecision(
                directory.identity(), settings.group().nodes(), settings.group().founds());
        boolean begun = false;
        try {
            boolean decided = !directory.isOpen();
            if (!decided && role.others().isEmpty() && !clusterJoin.listensFirst()) {
                // There are no other nodes to query or to listen for. A founder decides only after two equal rounds.
                begin(role.evaluateRound(Map.of()).or(() -> role.evaluateRound(Map.of())));
                decided = true;
            } else if (decided) {
                begin(Optional.empty());
            }
            clusterJoin.start(decided ? null : role, time);
            begun = true;
        } finally {
            if (!begun) {
                port.shutdown();
            }
        }
    }

    /** The view of this log that {@link ClusterJoin} and {@link SecondClusterGuard} use. */
    private final class JoiningRaftLog implements ClusterJoin.JoiningNode, SecondClusterGuard.GuardedNode {
        @Override
        public CompletableFuture<PeerDiscoveryResponse> ask(String other, PeerDiscoveryResponse own) {
            return anonymousClient.ask(other, own);
        }

        @Override
        public PeerDiscoveryResponse standing() {
            return RaftReplicatedLog.this.standing();
        }

        @Override
        public void begin(BootstrapDecision.Role role) {
            RaftReplicatedLog.this.begin(Optional.of(role));
        }

        @Override
        public boolean isOutside() {
            return directory.identity().number() != 0
                    && replica().filter(ReplicaState::isAdmitted).isEmpty();
        }

        @Override
        public boolean isVoter() {
            return replica().filter(ReplicaState::isVoter).isPresent();
        }

        @Override
        public void failed(LogException why) {
            adapter.fail(why);
        }
    }

    /** Starts the Raft node in the given role, or else with the identity stored in the directory. */
    private void begin(Optional<BootstrapDecision.Role> role) {
        synchronized (changing) {
            if (!closed.get()) {
                String wanted = settings.group().name();
                role.ifPresent(as -> guard.beginsAs(as.identity()));
                role.ifPresent(as -> directory.assignTo(as.identity(), wanted.isEmpty() ? as.group() : wanted));
                idGuard.load(directory.identity());
                service = started();
                idGuard.start();
                var _ = ThreadPoolsFactory.runInThread(directory.group(), this::connectToPeers);
            }
        }
    }

    private RaftGroupService started() {
        PeerNodeOptions options = RaftNodeOptions.of(settings, tls, directory, adapter, fsyncs);
        options.verifySnapshotsWith(snapshots::maySend);
        options.setClusterId(idGuard::id);
        RaftGroupService fresh =
                new RaftGroupService(directory.group(), directory.identity().peer(), options, port);
        try {
            fresh.start(false);
            options.started();
            directory.opened();
        } catch (RuntimeException e) {
            throw new LogException(
                    "The log cannot be opened; the server's log output has the details. address=" + settings.address()
                            + " why=\"" + e.getMessage() + "\"",
                    e);
        }
        return fresh;
    }

    /** Returns SOFAJRaft's node; throws IllegalStateException until this node has joined. */
    Node node() {
        RaftGroupService present = service;
        Node node = present == null ? null : present.getRaftNode();
        if (node == null) {
            throw new IllegalStateException("This node has not joined the cluster.");
        }
        return node;
    }

    /** Returns this node's status for other nodes. */
    private PeerDiscoveryResponse standing() {
        RaftSettings.Group group = settings.group();
        if (service == null) {
            return new PeerDiscoveryResponse(
                    directory.identity(),
                    PeerDiscoveryResponse.Activity.EMPTY,
                    "",
                    group.founds() ? group.nodes() : List.of());
        }
        List<String> present = adapter.members();
        boolean leads = false;
        if (node() instanceof NodeImpl open) {
            leads = open.isLeader(false);
            present = open.getCurrentConf().listPeers().stream()
                    .map(PeerId::toString)
                    .toList();
        }
        PeerDiscoveryResponse.Activity part =
                leads ? PeerDiscoveryResponse.Activity.LEADS : PeerDiscoveryResponse.Activity.FOLLOWS;
        return new PeerDiscoveryResponse(directory.identity(), part, directory.group(), present);
    }

    private PeerDiscoveryResponse answer(PeerDiscoveryResponse asks) {
        members.heard(asks);
        return standing().withClusterId(idGuard.id());
    }

    private boolean admits(String caller) {
        clusterJoin.calledBy(caller);
        return service != null && guard.admits(caller);
    }

    /**
     * Connects to the other nodes in advance. Otherwise the first election would have to connect, and during that delay
     * another node could start its own election, so that neither wins.
     */
    private void connectToPeers() {
        if (node() instanceof NodeImpl open) {
            for (PeerId peer : open.getCurrentConf().listPeers()) {
                if (!peer.getEndpoint().equals(open.getServerId().getEndpoint())) {
                    open.getRpcService().connect(peer.getEndpoint());
                }
            }
        }
    }

    /**
     * Opens this node's copy of a log. The node joins at once, unless its data directory is empty and other nodes may
     * exist. It then waits until it is sure that it has lost no data; {@link #status()} reports what it is waiting for.
     *
     * @param tls the certificates for other nodes; empty for plaintext
     * @param machine the state machine; may be called before this method returns
     * @param time the monotonic clock that times how long a single node listens before it founds a log
     * @throws LogException if the directory is in use, damaged, a copy or from a later version, or the peer port cannot
     *     be opened
     */
    public static RaftReplicatedLog open(
            RaftSettings settings,
            Optional<ReloadingTls> tls,
            LogStateMachine machine,
            FsyncListener fsyncs,
            TimeSource time) {
        RocksSettings.apply(settings.directory());
        DataDirectory directory = DataDirectory.open(settings);
        try {
            TornRecordRepair.cutOff(Path.of(directory.part("log")));
            RaftReplicatedLog log = new RaftReplicatedLog(settings, tls, directory, machine, fsyncs);
            log.start(time);
            return log;
        } catch (RuntimeException e) {
            directory.close();
            throw e;
        }
    }

    /**
     * Creates a node's data for a new log that begins with an image. Every other node must begin with the same image,
     * or wait to be added.
     *
     * @param settings the log's settings, with its members and a previously unused group name
     * @param index the index of the entry that counts as the last one
     * @param term the term of that entry
     * @throws LogException if the directory is not empty, or cannot be written; nothing is left behind
     */
    public static void begin(RaftSettings settings, long index, long term, LogStateMachine.Image image) {
        SnapshotBootstrap founding = new SnapshotBootstrap(settings, index, term);
        founding.write(image);
    }

    /**
     * Reads the data directory of a stopped node of any cluster.
     *
     * @param target the data directory of the new node, which may take temporary files
     * @param machine the state machine that loads the snapshot and applies the entries
     * @return the last term that the node knew
     * @throws LogException if a node uses the directory, or it cannot be read
     */
    public static long read(Path directory, Path target, LogStateMachine machine) {
        RocksSettings.apply(target);
        return OfflineLogReader.read(directory, machine);
    }

    @Override
    public void append(long term, byte[] entry, Consumer<AppendFailure> failed) {
        Task task = new Task(ByteBuffer.wrap(entry), status -> {
            if (!status.isOk()) {
                failed.accept(failure(status));
            }
        });
        // A command that was accepted in one term must not be written in another.
        task.setExpectedTerm(term);
        try {
            node().apply(task);
        } catch (IllegalStateException e) {
            failed.accept(AppendFailure.NOT_APPENDED); // the node has not joined yet, or is closing
        }
    }

    /** Only EBUSY guarantees that the entry was not appended. */
    private static AppendFailure failure(Status status) {
        return status.getRaftError() == RaftError.EBUSY ? AppendFailure.NOT_APPENDED : AppendFailure.UNKNOWN;
    }

    @Override
    public void confirmLeadership(Consumer<Boolean> done) {
        CompletableFuture<Boolean> led = new CompletableFuture<>();
        var _ = led.completeOnTimeout(false, CONFIRM_SECONDS, TimeUnit.SECONDS).thenAccept(done);
        try {
            // SOFAJRaft's own timeout would start another timer that polls the clock a thousand times a second.
            node().readIndex(new byte[0], new ReadIndexClosure(-1) {
                @Override
                public void run(Status status, long index, byte[] context) {
                    led.complete(status.isOk());
                }
            });
        } catch (IllegalStateException e) {
            led.complete(false); // the node is closing
        }
    }

    @Override
    public LogStatus status() {
        @Nullable PeerId leader = service == null ? null : leaderId();
        Optional<String> leading = leader == null || leader.isEmpty()
                ? Optional.empty()
                : Optional.of(leader.getEndpoint().toString());
        LogStatus.Term latest = new LogStatus.Term(adapter.term(), leading);
        boolean caughtUp = isCaughtUp(leading.isPresent());
        Optional<String> waitsFor = caughtUp ? Optional.empty() : clusterJoin.waitsFor();
        return new LogStatus(
                settings.address(), latest, names(), new LogStatus.Progress(applied(), caughtUp), waitsFor);
    }

    private boolean isCaughtUp(boolean knowsLeader) {
        if (!knowsLeader) {
            catchUp.reset();
            return false;
        }
        long now = TimeSource.system().nanos();
        return replica().map(state -> catchUp.isCaughtUp(state, now)).orElse(false);
    }

    private void heardFromLeader(AppendEntriesRequest request) {
        RaftGroupService present = service;
        if (present != null
                && request.getGroupId().equals(present.getGroupId())
                && request.getPeerId().equals(present.getServerId().toString())) {
            catchUp.leaderCommitted(request.getTerm(), request.getCommittedIndex());
        }
    }

    private Optional<ReplicaState> replica() {
        try {
            return Optional.of(ReplicaState.of(node()));
        } catch (IllegalStateException e) {
            return Optional.empty(); // the node has not joined yet, or has stopped
        }
    }

    /**
     * Returns a future that completes if this node does not join, because its peers go by the
     * {@linkplain RaftSettings.Group#unqualified() unqualified names}.
     */
    public CompletableFuture<Void> unqualifiedClusterFound() {
        return clusterJoin.unqualifiedClusterFound();
    }

    @Override
    public Optional<String> dataFault() {
        return directory.fault();
    }

    @Override
    public ClusterIdStatus clusterId() {
        return idGuard.status();
    }

    @Override
    public List<String> respondingMembers() {
        try {
            return node().listAlivePeers().stream()
                    .map(member -> member.getEndpoint().toString())
                    .toList();
        } catch (IllegalStateException e) {
            return List.of(); // this node is not the leader
        }
    }

    @Override
    public void reportWith(Supplier<String> report) {
        responder.reportWith(report);
    }

    @Override
    public CompletableFuture<Optional<String>> askForReport(String address) {
        return statusClient.askForReport(address);
    }

    private @Nullable PeerId leaderId() {
        try {
            return node().getLeaderId();
        } catch (IllegalStateException e) {
            return null; // the node is closed
        }
    }

    /** Returns the last applied index. After SOFAJRaft has failed or was closed, returns the last known value. */
    private long applied() {
        try {
            long now = node().getLastAppliedLogIndex();
            applied = now;
            return now;
        } catch (IllegalStateException e) {
            return applied;
        }
    }

    private List<String> names() {
        List<String> committed = adapter.members();
        if (!committed.isEmpty()) {
            return committed.stream().map(PeerDiscoveryResponse::name).toList();
        }
        try {
            return node().listPeers().stream()
                    .map(member -> member.getEndpoint().toString())
                    .toList();
        } catch (IllegalStateException e) {
            return settings.group().founds() ? settings.group().nodes() : List.of();
        }
    }

    @Override
    public CompletableFuture<Void> snapshot() {
        // Use another thread: the caller is the state machine's thread, so SOFAJRaft would deadlock.
        return RaftCalls.whenDone("The snapshot was not saved.", done -> {
            Node open = node();
            var _ = ThreadPoolsFactory.runInThread(directory.group(), () -> open.snapshot(done));
        });
    }

    @Override
    public CompletableFuture<Void> add(String address) {
        return members.add(address);
    }

    @Override
    public CompletableFuture<Void> remove(String address) {
        return members.remove(address);
    }

    @Override
    public CompletableFuture<Void> transferTo(String address) {
        return transfer(() -> members.member(address), "Could not transfer leadership to the node. node=" + address);
    }

    @Override
    public CompletableFuture<Void> handOver() {
        return transfer(() -> PeerId.ANY_PEER, "Could not transfer leadership to another node.");
    }

    private CompletableFuture<Void> transfer(Supplier<PeerId> to, String sentence) {
        try {
            Status status = node().transferLeadershipTo(to.get());
            return status.isOk()
                    ? CompletableFuture.completedFuture(null)
                    : CompletableFuture.failedFuture(RaftCalls.failed(sentence, status));
        } catch (RuntimeException e) {
            return CompletableFuture.failedFuture(new LogException(sentence, e));
        }
    }

    @Override
    public void close() {
        if (!closed.compareAndSet(false, true)) {
            return;
        }
        adapter.close();
        clusterJoin.close();
        idGuard.close();
        anonymousClient.close();
        statusClient.close();
        synchronized (changing) { // waits until SOFAJRaft has finished starting
            end();
        }
    }

    private void end() {
        RaftGroupService present = service;
        if (present == null) {
            port.shutdown();
            directory.close();
            return;
        }
        Node node = present.getRaftNode();
        present.shutdown();
        try {
            node.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        if (node.getNodeState() == State.STATE_SHUTDOWN) {
            directory.close();
        }
    }
}

package io.locker.server.raft.membership;

import com.alipay.sofa.jraft.entity.PeerId;
import io.locker.internal.concurrent.DaemonThreads;
import io.locker.server.log.ClusterIdStatus;
import io.locker.server.log.ForeignCallLog;
import io.locker.server.raft.node.NodeIdentity;
import io.locker.server.raft.storage.ClusterIdFile;
import io.locker.server.raft.storage.DataDirectory;
import io.locker.server.raft.transport.PeerCall;
import io.locker.server.raft.transport.Verdict;
import io.locker.spi.TimeSource;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the id of a node's cluster, and decides by it which calls of other nodes reach SOFAJRaft.
 *
 * <p>A call without an id may come from a member that has not learned it yet, or from that member's namesake in another
 * cluster. So the guard queries the node to which the name leads from here, and admits such calls only while that node
 * has no id either. A thread repeats the queries until this node and all members that respond have the id.
 *
 * <p>Refusing all such calls would cut off members that have no id yet. Accepting them all would leave the cluster open
 * to another one without an id.
 *
 * <p>The id is no secret, and does not replace TLS and access rules.
 */
public final class ClusterIdGuard implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(ClusterIdGuard.class.getName());
    private static final Duration PAUSE = Duration.ofMillis(500);

    private final Path root;
    private final SecondClusterGuard.GuardedNode node;
    private final Runnable disconnect;
    private final TimeSource time;
    private final ForeignCallLog refusals;
    private final SecureRandom random = new SecureRandom();
    private final ReentrantLock storing = new ReentrantLock();
    private final AtomicBoolean querying = new AtomicBoolean();

    /** The verdict on calls without an id, by the caller's name. */
    private final Map<String, Verdict> withoutId = new ConcurrentHashMap<>();

    /** The callers to query in the next round, which this node's log may not list yet. */
    private final Set<String> callers = ConcurrentHashMap.newKeySet();

    private volatile CompletableFuture<Void> wakeUp = new CompletableFuture<>();
    private volatile @Nullable PeerId self;
    private volatile String id = "";
    private volatile boolean leaderHasId;
    private volatile boolean closed;

    /** Creates a guard, which runs {@code disconnect} whenever it has no more queries to send. */
    public ClusterIdGuard(Path root, SecondClusterGuard.GuardedNode node, Runnable disconnect, TimeSource time) {
        this.root = root;
        this.node = node;
        this.disconnect = disconnect;
        this.time = time;
        refusals = new ForeignCallLog(time);
    }

    /** Loads the id. Must be called before the node sends or accepts a call as a member. */
    public void load(NodeIdentity identity) {
        try {
            id = identity.founders().isEmpty() ? ClusterIdFile.read(root) : ClusterIdDecision.ofFounder(identity);
        } catch (IOException e) {
            throw DataDirectory.unusable(root, e);
        }
        self = identity.peer();
    }

    /** Begins to learn the id, unless the node has it. A single member has it when this method returns. */
    public void start() {
        if (id.isEmpty()) {
            ClusterIdDecision.decide(node.standing(), List.of(), random::nextLong)
                    .ifPresentOrElse(this::adopt, this::startQuerying);
        }
    }

    /** Returns the id; empty until the node has learned it. */
    public String id() {
        return id;
    }

    public ClusterIdStatus status() {
        return new ClusterIdStatus(id, leaderHasId);
    }

    /** Decides about a call, and logs it with the caller's network address if it comes from another cluster. */
    public Verdict check(PeerCall call, Supplier<String> address) {
        PeerId member = self;
        Verdict verdict = Verdict.ADMITTED;
        if (status().isForeign(call.clusterId())) {
            verdict = Verdict.FOREIGN;
        } else if (member == null) {
            verdict = call.from().isEmpty() ? Verdict.ADMITTED : Verdict.UNDECIDED;
        } else if (call.isAddressedTo(member)) {
            verdict = call.clusterId().isEmpty() ? checkWithoutId(call, member) : checkWithId(call, member);
            if (verdict == Verdict.ADMITTED && call.fromLeader()) {
                leaderHasId = !call.clusterId().isEmpty();
            }
        }
        if (verdict == Verdict.FOREIGN) {
            refusals.refused(id, call.clusterId(), address.get());
        }
        return verdict;
    }

    private Verdict checkWithId(PeerCall call, PeerId member) {
        if (id.isEmpty()
                && ClusterIdFile.isValid(call.clusterId())
                && (knowsNumber(call, member) || waitsWithoutNumber(member))) {
            adopt(call.clusterId());
        }
        if (id.equals(call.clusterId())) {
            withoutId.remove(call.caller(), Verdict.ADMITTED);
            return Verdict.ADMITTED;
        }
        query(call.caller());
        wakeUp.complete(null);
        return Verdict.UNDECIDED;
    }

    /** Only the cluster that has admitted a new member calls it by its random number. */
    private static boolean knowsNumber(PeerCall call, PeerId member) {
        return member.getIdx() != 0 && member.getIdx() == call.to().getIdx();
    }

    /** The data directory of a node that waits to be added may have no number. No member lists that node yet. */
    private boolean waitsWithoutNumber(PeerId member) {
        PeerDiscoveryResponse own = node.standing();
        return member.getIdx() == 0
                && own.part() != PeerDiscoveryResponse.Activity.EMPTY
                && own.members().isEmpty();
    }

    private Verdict checkWithoutId(PeerCall call, PeerId member) {
        if (id.isEmpty() || knowsNumber(call, member)) {
            return Verdict.ADMITTED;
        }
        query(call.caller());
        return withoutId.getOrDefault(call.caller(), Verdict.UNDECIDED);
    }

    private void adopt(String learned) {
        storing.lock();
        try {
            if (id.isEmpty() && !closed) {
                ClusterIdFile.write(root, learned);
                id = learned;
                LOG.log(System.Logger.Level.INFO, "This node has stored the id of its cluster. clusterId=" + learned);
            }
        } catch (IOException e) {
            node.failed(DataDirectory.unusable(root, e));
        } finally {
            storing.unlock();
        }
    }

    private void query(String caller) {
        callers.add(caller);
        startQuerying();
    }

    private void startQuerying() {
        if (querying.compareAndSet(false, true)) {
            DaemonThreads.start("locker-cluster-id", this::queryUntilSettled);
        }
    }

    private void queryUntilSettled() {
        try {
            while (!closed && (id.isEmpty() || !callers.isEmpty() || withoutId.containsValue(Verdict.ADMITTED))) {
                wakeUp = new CompletableFuture<>();
                queryOnce();
                time.await(time.nanos() + PAUSE.toNanos(), wakeUp);
            }
        } catch (IllegalStateException e) {
            // The node has stopped.
        } finally {
            withoutId.clear();
            disconnect.run();
            querying.set(false);
        }
    }

    private void queryOnce() {
        PeerDiscoveryResponse own = node.standing();
        // Callers come first, because connecting to a member that is down takes a second.
        Set<String> names = new LinkedHashSet<>(callers);
        callers.removeAll(names);
        own.members().forEach(member -> names.add(PeerDiscoveryResponse.name(member)));
        names.remove(own.identity().node());
        withoutId.keySet().retainAll(names);
        List<CompletableFuture<Optional<PeerDiscoveryResponse>>> asked =
                names.stream().map(name -> ask(name, own)).toList();
        List<PeerDiscoveryResponse> responses =
                asked.stream().flatMap(response -> response.join().stream()).toList();
        if (id.isEmpty()) {
            ClusterIdDecision.decide(node.standing(), responses, random::nextLong)
                    .ifPresent(this::adopt);
        }
        if (ClusterIdDecision.idsOf(responses).stream().anyMatch(other -> !other.equals(id))) {
            disconnect.run(); // the next round looks the names up again
        }
    }

    private CompletableFuture<Optional<PeerDiscoveryResponse>> ask(String name, PeerDiscoveryResponse own) {
        return node.ask(name, own.asOutsider())
                .thenApply(response -> {
                    withoutId.put(name, verdictOnNamesake(response));
                    return Optional.of(response);
                })
                .exceptionally(silent -> Optional.empty());
    }

    /** Returns the verdict on a call without an id that bears the name of the given node. */
    private Verdict verdictOnNamesake(PeerDiscoveryResponse named) {
        if (!named.clusterId().isEmpty()) {
            return Verdict.FOREIGN;
        }
        return named.part() == PeerDiscoveryResponse.Activity.EMPTY ? Verdict.UNDECIDED : Verdict.ADMITTED;
    }

    /** Stops querying. The guard writes nothing after this method has returned. */
    @Override
    public void close() {
        storing.lock();
        try {
            closed = true;
        } finally {
            storing.unlock();
        }
        wakeUp.complete(null);
    }
}

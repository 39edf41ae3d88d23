package io.locker.server.raft.membership;

import io.locker.internal.concurrent.DaemonThreads;
import io.locker.server.log.LogException;
import io.locker.server.raft.node.PeerIds;
import io.locker.server.raft.node.RaftSettings;
import io.locker.server.tls.ListenRules;
import io.locker.spi.TimeSource;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * Joins a node to the cluster, on a dedicated thread. It queries the other nodes until the node's identity is decided.
 * For a new member, it then announces the node until it has been added.
 *
 * <p>A node that would found a log alone knows no other nodes. If it lost its disk after its cluster had grown, that
 * cluster still calls it. It therefore listens first, and queries the latest caller.
 *
 * <p>The node misses that call if the other nodes are down or cannot reach it, if their election timeout is very long,
 * or if its name was qualified with a domain after the cluster was founded. On a loopback address it does not listen.
 */
public final class ClusterJoin implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(ClusterJoin.class.getName());
    /**
     * With the usual election timeout a leader calls at least every 250 ms, and a node without a leader every 625 ms.
     * It does not grow with that timeout, because a node is to be ready within three seconds.
     */
    private static final Duration LISTENING = Duration.ofMillis(900);

    private static final long PAUSE = 100_000_000L;
    private static final int LONG_WAIT_ROUNDS = 10;
    private static final String NOT_TAKEN_IN =
            "The leader must add this node: automatically if it was a member, otherwise through locker cluster add.";

    private final JoiningNode joiningNode;
    private final PeerStatusClient statusClient;
    private final PeerDiscovery discovery;
    private final List<String> others;
    private final List<String> unqualified;
    private final CompletableFuture<Void> unqualifiedClusterFound = new CompletableFuture<>();
    private final boolean foundsAlone;
    private final boolean listensFirst;
    private final CompletableFuture<Void> calledOrClosed = new CompletableFuture<>();
    private volatile @Nullable String caller;
    private volatile String waitsFor = "";
    private int times;
    private volatile boolean closed;

    /** The node that is joining. */
    public interface JoiningNode {

        /** Returns the node's current status. */
        PeerDiscoveryResponse standing();

        /** Starts the node in the given role. */
        void begin(BootstrapDecision.Role role);

        /** Returns whether the node is a new member that has not yet seen its own addition committed. */
        boolean isOutside();

        /** Returns whether the node counts toward majorities, according to its own log. */
        boolean isVoter();

        /** Called if the node cannot join. */
        void failed(LogException why);
    }

    public ClusterJoin(JoiningNode joiningNode, PeerStatusClient statusClient, RaftSettings settings) {
        this.joiningNode = joiningNode;
        this.statusClient = statusClient;
        discovery = new PeerDiscovery(settings.address(), nodes -> statusClient.askAll(nodes, joiningNode.standing()));
        unqualified = settings.group().unqualified();
        others = settings.group().nodes().stream()
                .filter(node -> !node.equals(settings.address()))
                .toList();
        foundsAlone = settings.group().founds() && others.isEmpty();
        listensFirst = foundsAlone
                && !ListenRules.isLoopback(PeerIds.parse(settings.address()).getIp());
    }

    /** Whether the node listens before it founds a log: it is alone, and other machines can call it by its name. */
    public boolean listensFirst() {
        return listensFirst;
    }

    /** Called when another node has contacted this one as a member. */
    public void calledBy(String node) {
        caller = node;
        calledOrClosed.complete(null);
    }

    /** Returns a future that completes if the node gives up, because its peers go by the unqualified names. */
    public CompletableFuture<Void> unqualifiedClusterFound() {
        return unqualifiedClusterFound.copy();
    }

    /**
     * Starts joining.
     *
     * @param role decides the node's role; null if the node already has one
     * @param time the clock that times the listening period
     */
    public void start(@Nullable BootstrapDecision role, TimeSource time) {
        waitsFor = role == null ? "" : role.waitsFor();
        DaemonThreads.start("locker-entrance", () -> {
            try {
                if (role != null) {
                    decide(role, time);
                    waitsFor = joiningNode.isOutside() ? NOT_TAKEN_IN : "";
                }
                apply();
            } catch (LogException e) {
                joiningNode.failed(e);
            } catch (RuntimeException e) {
                joiningNode.failed(new LogException("The node cannot join the cluster. why=\"" + e + "\"", e));
            }
        });
    }

    private void decide(BootstrapDecision role, TimeSource time) {
        if (listensFirst) {
            time.await(time.nanos() + LISTENING.toNanos(), calledOrClosed);
        }
        while (!closed) {
            String latest = foundsAlone ? caller : null;
            Map<String, PeerDiscoveryResponse> round =
                    discovery.round(latest == null ? others : List.of(latest), caller);
            if (discovery.peersAreNamed(unqualified, round)) {
                unqualifiedClusterFound.complete(null);
                return;
            }
            Optional<BootstrapDecision.Role> decided =
                    latest == null ? role.evaluateRound(round) : role.evaluateCaller(latest, round);
            if (decided.isPresent()) {
                if (latest != null) {
                    LOG.log(
                            System.Logger.Level.INFO,
                            "An existing cluster lists this node as a member, so the node is joining it instead of"
                                    + " creating a new cluster. caller=" + latest);
                }
                joiningNode.begin(decided.get());
                return;
            }
            reportWaiting(role.waitsFor(), LONG_WAIT_ROUNDS);
            pause(1);
        }
    }

    private void apply() {
        while (!closed && joiningNode.isOutside()) {
            discovery.round(others, caller);
            pause(LONG_WAIT_ROUNDS);
            if (joiningNode.isOutside() && !joiningNode.isVoter()) {
                reportWaiting(NOT_TAKEN_IN, 2);
            }
        }
        waitsFor = "";
        statusClient.disconnect();
    }

    /** Logs a reason for waiting once it has persisted for {@code enough} rounds; a brief one is not logged. */
    private void reportWaiting(String reason, int enough) {
        times = waitsFor.equals(reason) ? times + 1 : 1;
        waitsFor = reason;
        if (times == enough) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "This node is waiting to join the cluster, and neither votes nor" + " serves clients. why=\""
                            + reason + '"');
        }
    }

    private void pause(int times) {
        for (int i = 0; i < times && !closed; i++) {
            LockSupport.parkNanos(PAUSE);
        }
    }

    /** Returns a sentence that describes what the node is waiting for; empty if it has joined. */
    public Optional<String> waitsFor() {
        return Optional.of(waitsFor).filter(reason -> !reason.isEmpty());
    }

    /** Stops querying, without waiting for a request in flight. */
    @Override
    public void close() {
        closed = true;
        calledOrClosed.complete(null);
    }
}

package io.locker.server.raft;

import io.locker.server.log.LogException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Guards a cluster that one node founded and that never had another member. Nobody of that cluster can call the node,
 * so a caller is of another one: perhaps of the one that the node belonged to before it lost its disk.
 *
 * <p>Such calls are refused, as the engine would mix the two logs. The node stops for good only if the caller leads a
 * cluster that counts it as a member and can be its earlier one.
 */
final class SecondClusterGuard {
    /** This file is there from the founding until a second member is committed. */
    static final String ALONE = "alone";

    /** This file keeps the node from starting, or it would grant locks after each restart until it is called again. */
    static final String SECOND_CLUSTER = "second-cluster";

    private static final System.Logger LOG = System.getLogger(SecondClusterGuard.class.getName());

    private final Path root;
    private final GuardedNode node;
    private final AtomicBoolean asking = new AtomicBoolean();
    private final AtomicBoolean warned = new AtomicBoolean();
    private volatile boolean alone;

    /** What the guard needs of its node. */
    interface GuardedNode {

        /** Says how it stands. */
        PeerDiscoveryResponse standing();

        /** Asks another node, as {@link PeerStatusClient#ask} does. */
        CompletableFuture<Optional<PeerDiscoveryResponse>> ask(String other, PeerDiscoveryResponse own);

        /** It cannot take part. */
        void failed(LogException why);
    }

    /** Throws LogException if the data directory is of a second cluster that was stopped. */
    SecondClusterGuard(Path root, GuardedNode node) {
        this.root = root;
        this.node = node;
        if (Files.exists(root.resolve(SECOND_CLUSTER))) {
            throw secondCluster("");
        }
        alone = Files.exists(root.resolve(ALONE));
    }

    /** The node is about to take part, with an empty data directory. */
    void beginsAs(NodeIdentity self) {
        setAlone(self.founders().keySet().equals(Set.of(self.node())));
    }

    /** A former member may call at any later time, so the guard ends for good when there is a second one. */
    void membersCommitted(List<String> members) {
        if (alone && members.size() > 1) {
            setAlone(false);
        }
    }

    private void setAlone(boolean now) {
        try {
            if (now) {
                mark(ALONE, "");
            } else if (Files.deleteIfExists(root.resolve(ALONE))) {
                DataDirectory.syncDirectory(root);
            }
        } catch (IOException e) {
            throw new LogException("The data directory cannot be used. directory=" + root + " why=\"" + e + "\"", e);
        }
        alone = now;
    }

    private void mark(String file, String text) throws IOException {
        DataDirectory.writeDurably(root.resolve(file), text);
        DataDirectory.syncDirectory(root);
    }

    /** Returns whether the engine may get a request of this node. */
    boolean admits(String caller) {
        if (!alone) {
            return true;
        }
        PeerDiscoveryResponse own = node.standing();
        if (own.members().size() > 1) {
            return true; // a second member is in the log, and may have to lead before that is committed
        }
        if (warned.compareAndSet(false, true)) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "Refused a request from another cluster that treats this node as a member. Make sure that no"
                            + " client uses both clusters. caller=" + caller);
        }
        if (asking.compareAndSet(false, true)) {
            check(caller, own);
        }
        return false;
    }

    private void check(String caller, PeerDiscoveryResponse own) {
        // A leader tries to take in a node that says that it takes part.
        PeerDiscoveryResponse outsider =
                new PeerDiscoveryResponse(own.identity(), PeerDiscoveryResponse.Activity.EMPTY, "", List.of());
        var unused = CompletableFuture.completedFuture(caller)
                .thenCompose(other -> node.ask(other, outsider))
                .thenAccept(said ->
                        said.filter(other -> leadsEarlierCluster(other, own)).ifPresent(leader -> stop(caller)))
                .whenComplete((nothing, failure) -> asking.set(false));
    }

    /**
     * A node that does not lead may be a forgotten one. A leader that does not count this node only tries to add it.
     * One that a restore made under another cluster name counts whatever nodes the restore was told.
     */
    private static boolean leadsEarlierCluster(PeerDiscoveryResponse other, PeerDiscoveryResponse own) {
        boolean madeByRestore =
                !other.group().equals(own.group()) && other.identity().number() == 0;
        return other.part() == PeerDiscoveryResponse.Activity.LEADS
                && PeerDiscoveryResponse.isNamed(other.members(), own.identity().node())
                && !madeByRestore;
    }

    private void stop(String leader) {
        LogException why = secondCluster(" leader=" + leader);
        try {
            mark(SECOND_CLUSTER, leader + "\n");
        } catch (IOException e) {
            why.addSuppressed(e);
        }
        node.failed(why);
    }

    private LogException secondCluster(String fields) {
        return new LogException(
                "This node created a second cluster, although an earlier cluster lists it as a member. To rejoin the"
                        + " earlier cluster, list all nodes in --nodes, wait for the longest lease to expire, and"
                        + " empty the data directory. If the earlier cluster is obsolete, stop its nodes permanently"
                        + " and delete the marker file. file="
                        + root.resolve(SECOND_CLUSTER) + fields,
                null);
    }
}

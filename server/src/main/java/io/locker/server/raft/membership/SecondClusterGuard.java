package io.locker.server.raft.membership;

import io.locker.server.log.LogException;
import io.locker.server.raft.node.NodeIdentity;
import io.locker.server.raft.storage.DataDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Protects a cluster that one node founded and that never had another member. No node of that cluster can call this
 * node, so any caller belongs to another cluster, perhaps the one that this node was in before it lost its disk.
 *
 * <p>Such calls are refused, because SOFAJRaft would mix the two logs. The node stops permanently only if the caller
 * leads a cluster that counts it as a member and could be its earlier cluster.
 *
 * <p>The file {@code alone} marks such a cluster until it has committed a second member. The list of members could not
 * serve instead, because a node that was removed from it may call at any time. A node that stops does not empty its
 * directory: only the operator can tell a healed partition from an abandoned cluster that was started again.
 *
 * <p>The node can miss the call of its earlier cluster, for example while the other nodes are down, or DNS is out of
 * date. A node that was restored from a back-up keeps running when it is called.
 *
 * <p>Before a node founds a cluster, it waits a second for a call from an earlier one, and rejoins that cluster if a
 * call comes.
 */
public final class SecondClusterGuard {
    private static final System.Logger LOG = System.getLogger(SecondClusterGuard.class.getName());

    private final Path root;
    private final GuardedNode node;
    private final AtomicBoolean asking = new AtomicBoolean();
    private final AtomicBoolean warned = new AtomicBoolean();
    private volatile boolean alone;

    /** The node that is protected. */
    public interface GuardedNode {

        /** Returns the node's current status. */
        PeerDiscoveryResponse standing();

        /** Asks another node, as {@link PeerStatusClient#ask} does. */
        CompletableFuture<PeerDiscoveryResponse> ask(String other, PeerDiscoveryResponse own);

        /** Called if the node must stop. */
        void failed(LogException why);
    }

    /** Throws LogException if the data directory belongs to a second cluster that was stopped. */
    public SecondClusterGuard(Path root, GuardedNode node) {
        this.root = root;
        this.node = node;
        if (Files.exists(root.resolve(DataDirectory.SECOND_CLUSTER))) {
            throw secondCluster("");
        }
        alone = Files.exists(root.resolve(DataDirectory.ALONE));
    }

    /** Called before the node joins with an empty data directory. */
    public void beginsAs(NodeIdentity self) {
        setAlone(self.founders().keySet().equals(Set.of(self.node())));
    }

    /** Disables the guard permanently once there is a second member, because a former member may call at any time. */
    public void membersCommitted(List<String> members) {
        if (alone && members.size() > 1) {
            setAlone(false);
        }
    }

    private void setAlone(boolean now) {
        try {
            if (now) {
                mark(DataDirectory.ALONE, "");
            } else if (Files.deleteIfExists(root.resolve(DataDirectory.ALONE))) {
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

    /** Returns whether SOFAJRaft may receive a request from the given node. */
    public boolean admits(String caller) {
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
        var _ = CompletableFuture.completedFuture(caller)
                .thenCompose(other -> node.ask(other, own.asOutsider()))
                .thenAccept(other -> {
                    if (leadsEarlierCluster(other, own)) {
                        stop(caller);
                    }
                })
                .whenComplete((nothing, failure) -> asking.set(false));
    }

    /**
     * Returns whether the other node leads this node's earlier cluster. A non-leader may be a stale node. A leader that
     * does not count this node is only trying to add it. A cluster restored under another name counts whichever nodes
     * the restore was given.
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
            mark(DataDirectory.SECOND_CLUSTER, leader + "\n");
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
                        + root.resolve(DataDirectory.SECOND_CLUSTER) + fields,
                null);
    }
}

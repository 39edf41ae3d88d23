package io.locker.server.raft.membership;

import com.alipay.sofa.jraft.Closure;
import com.alipay.sofa.jraft.Node;
import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.conf.Configuration;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.error.RaftError;
import io.locker.internal.concurrent.DaemonThreads;
import io.locker.server.raft.node.NodeIdentity;
import io.locker.server.raft.node.PeerIds;
import io.locker.server.raft.node.RaftCalls;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

/** Adds and removes voting members while this node is the leader. */
public final class MembershipChanges {
    private static final System.Logger LOG = System.getLogger(MembershipChanges.class.getName());
    private static final int ATTEMPTS = 5;
    private static final int PAUSE_MILLIS = 500;
    private static final String NOT_TAKEN_IN =
            "The node was not added; it must be running with --join, and be reachable from the leader.";

    private final Supplier<Node> node;
    private final Supplier<PeerDiscoveryResponse> own;
    private final PeerStatusClient statusClient;
    private final AtomicBoolean replacing = new AtomicBoolean();

    public MembershipChanges(Supplier<Node> node, Supplier<PeerDiscoveryResponse> own, PeerStatusClient statusClient) {
        this.node = node;
        this.own = own;
        this.statusClient = statusClient;
    }

    /** Adds a node, replacing any member that has the same name but another data directory. */
    public CompletableFuture<Void> add(String address) {
        PeerIds.parse(address); // Validates the address.
        return RaftCalls.whenDone(
                NOT_TAKEN_IN + " node=" + address, done -> aside(0).execute(() -> find(address, ATTEMPTS, done)));
    }

    private static Executor aside(int millis) {
        return CompletableFuture.delayedExecutor(
                millis, TimeUnit.MILLISECONDS, task -> DaemonThreads.start("locker-members", task));
    }

    /** Queries the node for its identity. */
    private void find(String address, int attempts, Closure done) {
        CompletableFuture<Void> _ = statusClient.ask(address, own.get()).handle((said, why) -> {
            if (why == null && said.part() != PeerDiscoveryResponse.Activity.EMPTY) {
                takeIn(said.identity().peer(), attempts, done);
            } else if (attempts > 1) {
                aside(PAUSE_MILLIS).execute(() -> find(address, attempts - 1, done));
            } else {
                done.run(new Status(RaftError.ECATCHUP, "Peer %s is not waiting to join.", address));
            }
            return null;
        });
    }

    /** Retries, because SOFAJRaft gives up after one silent election timeout, and a newly started node is slow. */
    private void takeIn(PeerId peer, int attempts, Closure done) {
        try {
            Configuration next = new Configuration();
            node.get().listPeers().stream()
                    .filter(member -> !member.getEndpoint().equals(peer.getEndpoint()))
                    .forEach(next::addPeer);
            next.addPeer(peer);
            node.get().changePeers(next, status -> {
                if (status.getRaftError() == RaftError.ECATCHUP && attempts > 1) {
                    aside(PAUSE_MILLIS).execute(() -> takeIn(peer, attempts - 1, done));
                } else {
                    done.run(status);
                }
            });
        } catch (RuntimeException e) {
            done.run(new Status(RaftError.EPERM, "%s", e.getMessage())); // no longer the leader, or closing
        }
    }

    /**
     * Handles another node's status. If a new member has the name of an existing one, the existing one has lost its
     * data directory and will never return. The new member then replaces it, with a majority of the other members.
     */
    public void heard(PeerDiscoveryResponse asks) {
        PeerDiscoveryResponse present = own.get();
        String name = asks.identity().node();
        String fresh = asks.identity().peer().toString();
        if (asks.part() == PeerDiscoveryResponse.Activity.EMPTY
                || present.part() != PeerDiscoveryResponse.Activity.LEADS
                || !asks.group().equals(present.group())
                || present.members().contains(fresh)
                || !PeerDiscoveryResponse.isNamed(present.members(), name)
                || !replacing.compareAndSet(false, true)) {
            return;
        }
        aside(0).execute(() -> replace(asks.identity()));
    }

    private void replace(NodeIdentity fresh) {
        takeIn(fresh.peer(), ATTEMPTS, status -> {
            replacing.set(false);
            if (status.isOk()) {
                LOG.log(
                        System.Logger.Level.INFO,
                        "A node that had lost its data was added as a new member. node=" + fresh.node());
            }
        });
    }

    /** Removes a node, whichever data directory its member has. */
    public CompletableFuture<Void> remove(String address) {
        return RaftCalls.whenDone("The node was not removed. node=" + address, done -> {
            PeerId leaving = member(address);
            refuseToLoseMajority(leaving);
            node.get().removePeer(leaving, done);
        });
    }

    /** Refuses a removal that would lose the majority: SOFAJRaft could not finish it, undo it, or elect a leader. */
    private void refuseToLoseMajority(PeerId leaving) {
        List<PeerId> remaining = new ArrayList<>(node.get().listPeers());
        boolean isMember = remaining.remove(leaving);
        List<PeerId> silent = new ArrayList<>(remaining);
        silent.removeAll(node.get().listAlivePeers());
        if (isMember && !remaining.isEmpty() && 2 * silent.size() >= remaining.size()) {
            throw new IllegalStateException(
                    "The other nodes would have no majority; first start or remove those that do not respond: "
                            + silent.stream().map(PeerId::getEndpoint).toList());
        }
    }

    /** Returns the member with the given name. */
    public PeerId member(String address) {
        PeerId plain = PeerIds.parse(address);
        return node.get().listPeers().stream()
                .filter(member -> member.getEndpoint().equals(plain.getEndpoint()))
                .findFirst()
                .orElse(plain);
    }
}

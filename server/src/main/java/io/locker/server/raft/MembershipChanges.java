package io.locker.server.raft;

import com.alipay.sofa.jraft.Closure;
import com.alipay.sofa.jraft.Node;
import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.conf.Configuration;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.error.RaftError;
import io.locker.internal.DaemonThreads;
import io.locker.server.log.LogException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Changes who counts for majorities, where this node leads. */
final class MembershipChanges {
    private static final System.Logger LOG = System.getLogger(MembershipChanges.class.getName());
    private static final int ATTEMPTS = 5;
    private static final int PAUSE_MILLIS = 500;
    private static final String NOT_TAKEN_IN =
            "The node was not added; it must be running with --join, and be reachable from the leader.";

    private final Supplier<Node> node;
    private final Supplier<PeerDiscoveryResponse> own;
    private final PeerStatusClient questions;
    private final AtomicBoolean replacing = new AtomicBoolean();

    MembershipChanges(Supplier<Node> node, Supplier<PeerDiscoveryResponse> own, PeerStatusClient questions) {
        this.node = node;
        this.own = own;
        this.questions = questions;
    }

    /** Takes a node in, in place of a member of that name with another data directory. */
    CompletableFuture<Void> add(String address) {
        PeerId unused = RaftReplicatedLog.peer(address);
        return whenDone(
                NOT_TAKEN_IN + " node=" + address, done -> aside(0).execute(() -> find(address, ATTEMPTS, done)));
    }

    private static Executor aside(int millis) {
        return CompletableFuture.delayedExecutor(
                millis, TimeUnit.MILLISECONDS, task -> DaemonThreads.start("locker-members", task));
    }

    /** Asks the node as whom it takes part; one of an earlier version is known by its name alone. */
    private void find(String address, int attempts, Closure done) {
        CompletableFuture<Void> unused = questions.ask(address, own.get()).handle((said, why) -> {
            if (why == null && said.isEmpty()) {
                takeIn(RaftReplicatedLog.peer(address), attempts, done);
            } else if (why == null && said.get().part() != PeerDiscoveryResponse.Activity.EMPTY) {
                takeIn(said.get().identity().peer(), attempts, done);
            } else if (attempts > 1) {
                aside(PAUSE_MILLIS).execute(() -> find(address, attempts - 1, done));
            } else {
                done.run(new Status(RaftError.ECATCHUP, "Peer %s is not waiting to join.", address));
            }
            return null;
        });
    }

    /** The engine gives up when it hears nothing for an election timeout, and a node that was just started is slow. */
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
            done.run(new Status(RaftError.EPERM, "%s", e.getMessage())); // it leads no more, or is being closed
        }
    }

    /**
     * A node says how it stands. If it is a new member with the name of one that there is, that one has lost its data
     * directory, and never comes back: the new one takes its place, by a majority of the others.
     */
    void heard(PeerDiscoveryResponse asks) {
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
        aside(0).execute(() -> replace(asks.identity(), present));
    }

    private void replace(NodeIdentity fresh, PeerDiscoveryResponse present) {
        List<String> others = present.members().stream()
                .map(PeerDiscoveryResponse::name)
                .filter(member -> !member.equals(fresh.node()))
                .filter(member -> !member.equals(present.identity().node()))
                .toList();
        Map<String, Optional<PeerDiscoveryResponse>> answers = questions.askAll(others, present);
        if (answers.containsValue(Optional.<PeerDiscoveryResponse>empty())) {
            replacing.set(false); // an earlier version would not understand the new member's name
            return;
        }
        takeIn(fresh.peer(), ATTEMPTS, status -> {
            replacing.set(false);
            if (status.isOk()) {
                LOG.log(
                        System.Logger.Level.INFO,
                        "A node that had lost its data was added as a new member. node=" + fresh.node());
            }
        });
    }

    /** Takes a node out, with whatever data directory it counts. */
    CompletableFuture<Void> remove(String address) {
        return whenDone("The node was not removed. node=" + address, done -> {
            PeerId leaving = member(address);
            refuseToLoseMajority(leaving);
            node.get().removePeer(leaving, done);
        });
    }

    /** The engine would begin the change, and could then neither finish it, nor take it back, nor elect anybody. */
    private void refuseToLoseMajority(PeerId leaving) {
        List<PeerId> rest = new ArrayList<>(node.get().listPeers());
        boolean isMember = rest.remove(leaving);
        List<PeerId> silent = new ArrayList<>(rest);
        silent.removeAll(node.get().listAlivePeers());
        if (isMember && !rest.isEmpty() && 2 * silent.size() >= rest.size()) {
            throw new IllegalStateException(
                    "The other nodes would have no majority; first start or remove those that do not respond: "
                            + silent.stream().map(PeerId::getEndpoint).toList());
        }
    }

    /** Returns the member of a name. */
    PeerId member(String address) {
        PeerId plain = RaftReplicatedLog.peer(address);
        return node.get().listPeers().stream()
                .filter(member -> member.getEndpoint().equals(plain.getEndpoint()))
                .findFirst()
                .orElse(plain);
    }

    static CompletableFuture<Void> whenDone(String sentence, Consumer<Closure> move) {
        CompletableFuture<Void> future = new CompletableFuture<>();
        try {
            move.accept(status -> {
                if (status.isOk()) {
                    future.complete(null);
                } else {
                    future.completeExceptionally(failed(sentence, status));
                }
            });
        } catch (RuntimeException e) {
            future.completeExceptionally(new LogException(sentence + " why=\"" + e.getMessage() + "\"", e));
        }
        return future;
    }

    static LogException failed(String sentence, Status status) {
        return new LogException(sentence + " why=\"" + status.getErrorMsg() + "\" code=" + status.getRaftError(), null);
    }
}

package io.locker.server.raft.membership;

import io.locker.server.raft.membership.PeerDiscoveryResponse.Activity;
import io.locker.server.raft.node.NodeIdentity;
import io.locker.server.raft.storage.DataDirectory;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.LongSupplier;

/**
 * Decides the id of a node's cluster. The id is not in the log, because a node needs it before it accepts an entry.
 * There are three rules:
 *
 * <ol>
 *   <li><b>A founder derives the id</b> from the random numbers of all founders' data directories.
 *   <li><b>Another node adopts the id</b> of the nodes that count it as a member, unless they disagree.
 *   <li><b>If no member has an id, the first member draws one.</b> All must have said so, and must agree on the
 *       members.
 * </ol>
 *
 * <p>This class uses no clock and no network.
 *
 * <p>Founders already share their numbers, so they need no agreement. The id has 31 random bits for each founder, up to
 * 64.
 *
 * <p>A restored cluster gets a new id, which begins with {@code restored-}. It has none until all its nodes have been
 * up at the same time. Meanwhile, a client whose address also lists nodes of another cluster may open with only a
 * warning; {@code locker doctor} finds such an address. A node with an empty disk that finds two clusters among its
 * nodes logs a warning, and waits instead of joining.
 *
 * <p>Running clients accept a new id after a restore, or if most of the nodes that reported the old id now report the
 * new one, as after a loss of all data. They refuse it while any node in their address reports a different one.
 */
final class ClusterIdDecision {
    private ClusterIdDecision() {}

    /** Returns the id of the cluster that a node has founded; empty if the node is not a founder. */
    static String ofFounder(NodeIdentity node) {
        if (node.founders().isEmpty()) {
            return "";
        }
        UUID hash =
                UUID.nameUUIDFromBytes(new TreeMap<>(node.founders()).toString().getBytes(StandardCharsets.UTF_8));
        return HexFormat.of().toHexDigits(hash.getMostSignificantBits() ^ hash.getLeastSignificantBits());
    }

    /** Returns the id of a node's cluster; empty if unknown. */
    static String of(PeerDiscoveryResponse node) {
        return node.part() == Activity.EMPTY ? "" : node.clusterId();
    }

    /** Returns the ids of the clusters to which the nodes belong. */
    static List<String> idsOf(List<PeerDiscoveryResponse> nodes) {
        return nodes.stream()
                .map(ClusterIdDecision::of)
                .filter(id -> !id.isEmpty())
                .distinct()
                .toList();
    }

    /** Returns the id for a node that is not a founder; empty if the responses of the others do not decide it. */
    static Optional<String> decide(PeerDiscoveryResponse own, List<PeerDiscoveryResponse> others, LongSupplier random) {
        List<PeerDiscoveryResponse> peers = others.stream()
                .filter(node ->
                        node.group().equals(own.group()) && node.members().contains(memberId(own)))
                .toList();
        List<String> ids = idsOf(peers);
        if (ids.size() == 1 && !mayCountNamesake(own, peers)) {
            return Optional.of(ids.getFirst());
        }
        if (ids.isEmpty() && mayDraw(own, peers)) {
            // Only a restore names a group. The prefix lets running clients follow it.
            String prefix = own.group().equals(DataDirectory.USUAL_GROUP) ? "" : "restored-";
            return Optional.of(prefix + HexFormat.of().toHexDigits(random.getAsLong()));
        }
        return Optional.empty();
    }

    /** A founder that knew another directory under this node's name is believed only together with a majority. */
    private static boolean mayCountNamesake(PeerDiscoveryResponse own, List<PeerDiscoveryResponse> peers) {
        long witnesses = peers.stream().filter(node -> !of(node).isEmpty()).count();
        String name = own.identity().node();
        return own.identity().number() == 0
                && witnesses
                        < Math.min(own.members().size() / 2 + 1, own.members().size() - 1)
                && peers.stream().anyMatch(node -> node.identity().founders().containsKey(name));
    }

    private static boolean mayDraw(PeerDiscoveryResponse own, List<PeerDiscoveryResponse> peers) {
        TreeSet<String> members = new TreeSet<>(own.members());
        Set<String> agreeing = new HashSet<>(Set.of(memberId(own)));
        peers.stream()
                .filter(node -> members.equals(Set.copyOf(node.members())))
                .forEach(node -> agreeing.add(memberId(node)));
        return agreeing.equals(members) && members.first().equals(memberId(own));
    }

    private static String memberId(PeerDiscoveryResponse node) {
        return node.identity().peer().toString();
    }
}

package io.locker.server.raft.membership;

import io.locker.server.raft.node.NodeIdentity;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Decides the identity with which a node that has an empty data directory joins the cluster. Either there never was a
 * log, or the directory was lost together with votes and entries that this node had promised to keep. The node cannot
 * tell which, so it queries all other nodes in rounds, and neither votes nor accepts entries until it knows. There are
 * three rules:
 *
 * <ol>
 *   <li><b>A log is founded only if all nodes were empty at the same moment.</b> If all other nodes report in two
 *       consecutive rounds that they are empty, with unchanged directories, there was such a moment between the rounds.
 *       No node then has data of an earlier log. A majority is not enough, because the missing node may have the log.
 *   <li><b>A node that was seen at that moment is a founder</b>, even if it learns so later: founders report which
 *       nodes they saw. It is not a founder if its directory has changed since.
 *   <li><b>Any other node is a new member</b>, with its own number, as soon as there is a leader without it.
 * </ol>
 *
 * <p>A node that knows no other nodes may once have had peers. After one of them has called it, only the third rule
 * applies.
 *
 * <p>This class uses no clock and no network.
 */
public final class BootstrapDecision {
    private final NodeIdentity self;
    private final Set<String> nodes;
    private final boolean founds;
    private Map<String, Integer> seen = Map.of();
    private String waitsFor;

    /** The identity with which the node joins, and the name of its Raft group; empty for the default name. */
    public record Role(NodeIdentity identity, String group) {}

    /**
     * Creates an undecided instance.
     *
     * @param self the node, with its new directory
     * @param nodes the names of all known nodes; includes this one if it may found a log
     * @param founds whether the node may found a log, or must always wait for a leader
     */
    public BootstrapDecision(NodeIdentity self, List<String> nodes, boolean founds) {
        this.self = self;
        this.nodes = new TreeSet<>(nodes);
        this.founds = founds;
        waitsFor = nodes.equals(List.of(self.node()))
                ? "The data directory is empty, so the node first waits to see whether a cluster contacts it as"
                        + " a member."
                : "The other nodes have not been queried yet.";
    }

    /** Returns the nodes to query. */
    public List<String> others() {
        return nodes.stream().filter(node -> !node.equals(self.node())).toList();
    }

    /** Returns a sentence that describes what the node needs before it can join. */
    public String waitsFor() {
        return waitsFor;
    }

    /**
     * Evaluates the responses of a round, whose requests must all have been sent after the previous round ended.
     *
     * @param round the response of each node that responded
     * @return the node's role; empty if it is still undecided
     */
    public Optional<Role> evaluateRound(Map<String, PeerDiscoveryResponse> round) {
        List<PeerDiscoveryResponse> present = round.values().stream()
                .filter(node -> node.part() != PeerDiscoveryResponse.Activity.EMPTY)
                .toList();
        return founds ? ofFounder(round, present) : ofJoining(present);
    }

    /**
     * Evaluates the response of a node that has called this one as a member but is not in this node's settings.
     *
     * @param round the caller's response, as for {@link #evaluateRound}
     * @return the node's role; empty if it is still undecided
     */
    Optional<Role> evaluateCaller(String caller, Map<String, PeerDiscoveryResponse> round) {
        waitsFor = "The data directory is empty, and an existing cluster lists this node as a member; a majority must"
                + " elect a leader without this node. caller=" + caller;
        return leader(List.copyOf(round.values())).map(leader -> new Role(self.newcomer(), leader.group()));
    }

    private Optional<Role> ofFounder(Map<String, PeerDiscoveryResponse> round, List<PeerDiscoveryResponse> present) {
        for (PeerDiscoveryResponse node : present) {
            Map<String, Integer> founders = node.identity().founders();
            if (Integer.valueOf(self.incarnation()).equals(founders.get(self.node()))) {
                return Optional.of(new Role(self.founder(founders), node.group()));
            }
        }
        Optional<PeerDiscoveryResponse> leader = leader(present);
        if (leader.isPresent()) {
            return Optional.of(new Role(self.newcomer(), leader.get().group()));
        }
        Map<String, Integer> before = seen;
        seen = present.isEmpty() ? allEmpty(round) : Map.of();
        if (!seen.isEmpty() && seen.equals(before)) {
            return Optional.of(new Role(self.founder(seen), ""));
        }
        waitsFor =
                seen.isEmpty() ? reason(round, present) : "No node has data yet; querying the nodes again to confirm.";
        return Optional.empty();
    }

    private static Optional<PeerDiscoveryResponse> leader(List<PeerDiscoveryResponse> present) {
        return present.stream()
                .filter(node -> node.part() == PeerDiscoveryResponse.Activity.LEADS)
                .findFirst();
    }

    /** Returns the directories of all nodes, this one included, if all are empty and would found the same log. */
    private Map<String, Integer> allEmpty(Map<String, PeerDiscoveryResponse> round) {
        Map<String, Integer> all = new TreeMap<>();
        all.put(self.node(), self.incarnation());
        for (PeerDiscoveryResponse node : round.values()) {
            if (nodes.equals(Set.copyOf(node.members()))) {
                all.put(node.identity().node(), node.identity().incarnation());
            }
        }
        return all.keySet().equals(nodes) ? all : Map.of();
    }

    private String reason(Map<String, PeerDiscoveryResponse> round, List<PeerDiscoveryResponse> present) {
        if (!present.isEmpty()) {
            return "The data directory is empty, but other nodes have data; a majority must elect a leader without"
                    + " this node.";
        }
        String missing =
                others().stream().filter(node -> !round.containsKey(node)).collect(Collectors.joining(","));
        if (!missing.isEmpty()) {
            return "The data directory is empty, and other nodes that may have data are not responding. missing="
                    + missing;
        }
        return "All nodes of a new cluster must have the same list of nodes.";
    }

    private Optional<Role> ofJoining(List<PeerDiscoveryResponse> present) {
        if (!present.isEmpty() || others().isEmpty()) {
            String group = leader(present)
                    .or(() -> present.stream().findFirst())
                    .map(PeerDiscoveryResponse::group)
                    .orElse("");
            return Optional.of(new Role(self.newcomer(), group));
        }
        waitsFor = "This node cannot join yet, because no node of the cluster has responded.";
        return Optional.empty();
    }
}

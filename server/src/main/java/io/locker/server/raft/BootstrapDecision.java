package io.locker.server.raft;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Decides as whom a node takes part whose data directory is empty. Either there never was a log, or the directory was
 * lost with votes and entries that this node had promised to keep. It cannot know that itself, so it asks all others,
 * round after round, and until it knows it promises nothing. Three rules:
 *
 * <ol>
 *   <li><b>A log is founded only if all nodes were empty at one moment.</b> Two rounds, one after the other, in which
 *       all others said that they are empty and have the same directories, have such a moment between them. Then nobody
 *       has anything of an earlier log. A majority would not do: the one that is missing may have the log.
 *   <li><b>Who was seen in that moment is a founder</b>, also if it hears of it later: founders tell whom they saw.
 *       With another directory than the one that was seen it is none.
 *   <li><b>Else it is a new member</b>, with a number of its own, as soon as somebody leads without it.
 * </ol>
 *
 * <p>A node that knows no others may have had some. Once one of them has called it, only the third rule is left.
 *
 * <p>A machine without clock and network.
 */
final class BootstrapDecision {
    private final NodeIdentity self;
    private final Set<String> nodes;
    private final boolean founds;
    private Map<String, Integer> seen = Map.of();
    private String waitsFor;

    /**
     * What was decided.
     *
     * @param identity as whom the node takes part
     * @param group those with whom it keeps the log; empty for the usual name
     */
    record Role(NodeIdentity identity, String group) {}

    /**
     * Begins with nothing known.
     *
     * @param self the node, with its new directory
     * @param nodes the names of all nodes, as far as this one knows; it is among them if it founds
     * @param founds whether it may found a log, or waits for a leader in any case
     */
    BootstrapDecision(NodeIdentity self, List<String> nodes, boolean founds) {
        this.self = self;
        this.nodes = new TreeSet<>(nodes);
        this.founds = founds;
        waitsFor = nodes.equals(List.of(self.node()))
                ? "The data directory is empty, so the node first waits to see whether a cluster contacts it as"
                        + " a member."
                : "The other nodes have not been queried yet.";
    }

    /** Returns who has to be asked. */
    List<String> others() {
        return nodes.stream().filter(node -> !node.equals(self.node())).toList();
    }

    /** Returns what there has to be before it can take part, in a sentence. */
    String waitsFor() {
        return waitsFor;
    }

    /**
     * Takes the answers of a round, all of which were asked for after the last round had ended.
     *
     * @param round what each node said; empty if it did not understand the question, as nodes of earlier versions; who
     *     did not answer is missing
     * @return as whom the node takes part; empty if that is still open
     */
    Optional<Role> evaluateRound(Map<String, Optional<PeerDiscoveryResponse>> round) {
        List<PeerDiscoveryResponse> present = round.values().stream()
                .flatMap(Optional::stream)
                .filter(node -> node.part() != PeerDiscoveryResponse.Activity.EMPTY)
                .toList();
        return founds ? ofFounder(round, present) : ofJoining(round, present);
    }

    /**
     * Takes the answer of a node that has called this one as a member, and that its settings do not name.
     *
     * @param round what the caller said, as for {@link #evaluateRound}
     * @return as whom the node takes part; empty if that is still open
     */
    Optional<Role> evaluateCaller(String caller, Map<String, Optional<PeerDiscoveryResponse>> round) {
        waitsFor = round.containsValue(Optional.<PeerDiscoveryResponse>empty())
                ? "Nodes of an earlier version must be upgraded first. nodes=" + caller
                : "The data directory is empty, and an existing cluster lists this node as a member; a majority must"
                        + " elect a leader without this node. caller=" + caller;
        return leader(round.values().stream().flatMap(Optional::stream).toList())
                .map(leader -> new Role(self.newcomer(), leader.group()));
    }

    private Optional<Role> ofFounder(
            Map<String, Optional<PeerDiscoveryResponse>> round, List<PeerDiscoveryResponse> present) {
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
    private Map<String, Integer> allEmpty(Map<String, Optional<PeerDiscoveryResponse>> round) {
        Map<String, Integer> all = new TreeMap<>();
        all.put(self.node(), self.incarnation());
        for (Optional<PeerDiscoveryResponse> answer : round.values()) {
            answer.filter(node -> nodes.equals(Set.copyOf(node.members())))
                    .ifPresent(node ->
                            all.put(node.identity().node(), node.identity().incarnation()));
        }
        return all.keySet().equals(nodes) ? all : Map.of();
    }

    private String reason(Map<String, Optional<PeerDiscoveryResponse>> round, List<PeerDiscoveryResponse> present) {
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
        String earlier = round.entrySet().stream()
                .filter(node -> node.getValue().isEmpty())
                .map(Map.Entry::getKey)
                .collect(Collectors.joining(","));
        return earlier.isEmpty()
                ? "All nodes of a new cluster must have the same list of nodes."
                : "Nodes of an earlier version must be upgraded first. nodes=" + earlier;
    }

    private Optional<Role> ofJoining(
            Map<String, Optional<PeerDiscoveryResponse>> round, List<PeerDiscoveryResponse> present) {
        boolean isReplaced =
                present.stream().anyMatch(node -> PeerDiscoveryResponse.isNamed(node.members(), self.node()));
        boolean isEarlier = round.values().stream().anyMatch(Optional::isEmpty);
        if (isEarlier && !isReplaced) {
            // A leader of an earlier version takes it in by its name alone.
            return Optional.of(new Role(self.founder(Map.of()), ""));
        }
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

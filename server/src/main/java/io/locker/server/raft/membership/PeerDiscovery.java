package io.locker.server.raft.membership;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the nodes that a joining node has to query. Its settings may be older than the cluster's members, so the leader
 * need not be among them. Responses have the form that {@link BootstrapDecision#evaluateRound} takes.
 */
final class PeerDiscovery {
    private final String self;
    private final Function<List<String>, Map<String, PeerDiscoveryResponse>> askAll;

    PeerDiscovery(String self, Function<List<String>, Map<String, PeerDiscoveryResponse>> askAll) {
        this.self = self;
        this.askAll = askAll;
    }

    /**
     * Queries the given nodes and, until a leader responds, the members that they name, and finally the caller. The
     * caller counts only if it leads, so that a remnant of an abandoned cluster cannot hold up a new one.
     *
     * @param caller the node that last contacted this one as a member; null if none did
     */
    Map<String, PeerDiscoveryResponse> round(List<String> seeds, @Nullable String caller) {
        Map<String, PeerDiscoveryResponse> round = new HashMap<>();
        Set<String> asked = new HashSet<>(Set.of(self));
        List<String> next = seeds;
        while (!next.isEmpty() && leader(round).isEmpty()) {
            asked.addAll(next);
            round.putAll(askAll.apply(next));
            next = withData(round)
                    .filter(node -> asked.contains(node.identity().node())) // not a stranger at an outdated IP address
                    .flatMap(node -> node.members().stream())
                    .map(PeerDiscoveryResponse::name)
                    .filter(member -> !asked.contains(member))
                    .distinct()
                    .toList();
        }
        if (caller != null && !asked.contains(caller) && leader(round).isEmpty()) {
            leader(askAll.apply(List.of(caller)))
                    .filter(leader ->
                            withData(round).allMatch(node -> node.group().equals(leader.group())))
                    .ifPresent(leader -> round.put(caller, leader));
        }
        return round;
    }

    /**
     * Returns whether the other nodes go by the given names, and not by those under which the round queried them. If
     * none responded, queries them by the given names, because their certificates may be valid only for those.
     */
    boolean peersAreNamed(List<String> names, Map<String, PeerDiscoveryResponse> round) {
        Map<String, PeerDiscoveryResponse> responses = round.isEmpty() ? askAll.apply(names) : round;
        return withData(responses).noneMatch(node -> PeerDiscoveryResponse.isNamed(node.members(), self))
                && responses.values().stream()
                        .anyMatch(node -> names.contains(node.identity().node()));
    }

    private static Optional<PeerDiscoveryResponse> leader(Map<String, PeerDiscoveryResponse> round) {
        return withData(round)
                .filter(node -> node.part() == PeerDiscoveryResponse.Activity.LEADS)
                .findFirst();
    }

    private static Stream<PeerDiscoveryResponse> withData(Map<String, PeerDiscoveryResponse> round) {
        return round.values().stream().filter(node -> node.part() != PeerDiscoveryResponse.Activity.EMPTY);
    }
}

package io.locker.remote;

import io.locker.remote.ClusterAdminClient.Health;
import io.locker.remote.ClusterAdminClient.Node;
import io.locker.remote.ClusterAdminClient.NodeStatus;
import io.locker.remote.ClusterAdminClient.Role;
import io.locker.remote.ClusterAdminClient.View;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/** Finds the role of each node of a cluster in the answers of all nodes. */
final class ClusterRoles {
    private ClusterRoles() {}

    /**
     * Derives the roles from the responses. {@code names} maps addresses to member names, for nodes that did not
     * respond.
     */
    static Health judge(List<NodeStatus> answers, Map<String, String> names) {
        List<NodeStatus> own = ofOwnCluster(answers);
        Optional<View> leader = leader(own);
        List<String> members = leader.map(view -> view.lead().members()).orElse(List.of());
        List<Node> nodes = new ArrayList<>();
        for (NodeStatus answer : answers) {
            String name = answer.view().map(View::node).orElse(names.getOrDefault(answer.address(), ""));
            Role role = own.contains(answer) ? role(answer, own) : Role.OTHER_CLUSTER;
            boolean replicates = role == Role.FOLLOWS || answer.view().equals(leader);
            OptionalLong lag = replicates && leader.isPresent()
                    ? OptionalLong.of(lag(answer.view().orElseThrow(), leader.get()))
                    : OptionalLong.empty();
            nodes.add(new Node(name, answer, role, members.contains(name), lag));
        }
        for (String member : members) {
            if (nodes.stream().noneMatch(node -> node.name().equals(member))) {
                NodeStatus unasked = new NodeStatus(
                        "?", Optional.empty(), "The member's client port is unknown; add it to the address.");
                nodes.add(new Node(member, unasked, Role.UNREACHABLE, true, OptionalLong.empty()));
            }
        }
        return new Health(nodes);
    }

    /** Leaves out the nodes whose cluster id differs from the first one that was reported. */
    static List<NodeStatus> ofOwnCluster(List<NodeStatus> answers) {
        String own = answers.stream()
                .map(ClusterRoles::clusterId)
                .filter(id -> !id.isEmpty())
                .findFirst()
                .orElse("");
        return answers.stream()
                .filter(answer ->
                        clusterId(answer).isEmpty() || clusterId(answer).equals(own))
                .toList();
    }

    private static String clusterId(NodeStatus answer) {
        return answer.view().map(view -> view.lead().clusterId()).orElse("");
    }

    /** A deposed leader may serve for a moment longer, so the latest term counts. */
    private static Optional<View> leader(List<NodeStatus> answers) {
        return answers.stream()
                .flatMap(answer -> answer.view().stream())
                .filter(View::serves)
                .max(Comparator.comparingLong(view -> view.lead().term()));
    }

    private static long lag(View node, View leader) {
        return Math.max(0, leader.table().applied() - node.table().applied());
    }

    private static Role role(NodeStatus answer, List<NodeStatus> all) {
        if (answer.view().isEmpty()) {
            return Role.UNREACHABLE;
        }
        View view = answer.view().get();
        Optional<View> leader = leader(all);
        if (!answer.failure().isEmpty()) {
            return Role.STOPPED;
        }
        if (view.serves()) {
            return Role.SERVES;
        }
        // A node that has just restarted may not say yet that it waits, but knows no members until it has joined.
        if (!view.waitsFor().isEmpty() || view.lead().members().isEmpty()) {
            return Role.WAITS_TO_JOIN;
        }
        if (leader.isPresent() && !leader.get().lead().members().contains(view.node())) {
            return Role.NOT_A_MEMBER;
        }
        String named = view.lead().leader();
        boolean follows = leader.map(serving -> serving.node().equals(named)
                        && serving.lead().term() == view.lead().term())
                .orElseGet(() -> !named.isEmpty()
                        && all.stream()
                                .flatMap(other -> other.view().stream())
                                .noneMatch(other -> other.node().equals(named)));
        return follows ? Role.FOLLOWS : Role.NO_LEADER;
    }
}

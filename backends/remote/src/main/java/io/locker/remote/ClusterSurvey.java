package io.locker.remote;

import io.locker.remote.ClusterAdminClient.Health;
import io.locker.remote.ClusterAdminClient.Node;
import io.locker.remote.ClusterAdminClient.NodeStatus;
import io.locker.remote.ClusterAdminClient.View;
import io.locker.spi.HostPort;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** The answers of the nodes of an address, and of the other members that those nodes name. */
final class ClusterSurvey {
    private final Function<HostPort, NodeStatus> ask;
    private final List<HostPort> asked = new ArrayList<>();
    private final List<NodeStatus> answers = new ArrayList<>();
    private final Map<String, String> namesByAddress = new HashMap<>();

    /** Asks each node once. */
    ClusterSurvey(List<HostPort> nodes, Function<HostPort, NodeStatus> ask) {
        this.ask = ask;
        nodes.forEach(this::add);
        for (int i = 0; i < answers.size(); i++) {
            if (ClusterRoles.ofOwnCluster(answers).contains(answers.get(i))) {
                answers.get(i).view().ifPresent(this::addMembers);
            }
        }
    }

    private void add(HostPort node) {
        asked.add(node);
        answers.add(ask.apply(node));
    }

    private void addMembers(View view) {
        for (String member : view.lead().members()) {
            String address = view.lead().addresses().get(member);
            if (address != null && !hasAnswered(member)) {
                HostPort.parse(address, RemoteAddress.PORT).ifPresent(node -> {
                    namesByAddress.putIfAbsent(node.toString(), member);
                    if (!asked.contains(node)) {
                        add(node);
                    }
                });
            }
        }
    }

    private boolean hasAnswered(String member) {
        return ClusterRoles.ofOwnCluster(answers).stream()
                .flatMap(answer -> answer.view().stream())
                .anyMatch(view -> view.node().equals(member));
    }

    Health health() {
        return ClusterRoles.judge(answers, namesByAddress);
    }

    /**
     * Asks the followers that lag once more. The leader is not asked again, so that the followers of a busy leader can
     * catch up with its reported index. Returns false if none lags.
     */
    boolean askLaggingAgain() {
        List<Node> nodes = health().nodes();
        boolean lags = false;
        for (int i = 0; i < answers.size(); i++) {
            if (nodes.get(i).lag().orElse(0) > 0) {
                answers.set(i, ask.apply(asked.get(i)));
                lags = true;
            }
        }
        return lags;
    }
}
